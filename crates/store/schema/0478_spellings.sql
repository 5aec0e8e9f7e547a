-- Stop all servers: older programs index texts without folding their spellings, and write the task to take a posting down.
DELETE FROM wait WHERE kind = 'posting_end';
-- A posting's other tasks move up in its list.
INSERT INTO wait_unfilled (county_id) SELECT id FROM county WHERE TRUE ON CONFLICT DO NOTHING;

DELETE FROM job WHERE kind = 'search';
INSERT INTO job (county_id, id, kind, payload, state, due_at, attempts, claimed_until, problem, created_at)
    SELECT id, id, 'search', '', 'waiting', created_at, 0, 0, NULL, created_at FROM county;
