-- Stop all servers: older programs cannot read the tasks for late books and proposals, or a missing dividend.
INSERT INTO wait_unfilled (county_id) SELECT id FROM county WHERE TRUE ON CONFLICT DO NOTHING;
