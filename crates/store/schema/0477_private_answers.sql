-- Stop all servers: an older one cannot read a private answer, and would show a matter that left public view.

-- What the raiser said to a private answer.
ALTER TABLE need ADD COLUMN came_back_times BIGINT NOT NULL DEFAULT 0;
ALTER TABLE need ADD COLUMN came_back_on TEXT;
ALTER TABLE need ADD COLUMN concerns_neighbours BOOLEAN NOT NULL DEFAULT FALSE;
ALTER TABLE need ADD COLUMN is_relayed BOOLEAN NOT NULL DEFAULT FALSE;
CREATE INDEX need_household ON need (county_id, village_id, raised_on) WHERE sorting = 'household';
CREATE INDEX need_came_back ON need (county_id, village_id, came_back_on) WHERE came_back_on IS NOT NULL;

ALTER TABLE matter ADD COLUMN private_number TEXT;
CREATE UNIQUE INDEX matter_private_number ON matter (county_id, private_number) WHERE private_number IS NOT NULL;
ALTER TABLE promise ADD COLUMN is_private BOOLEAN NOT NULL DEFAULT FALSE;

-- The worker gives the promises of stored answers their matter's title.
INSERT INTO job (county_id, id, kind, payload, state, due_at, attempts, claimed_until, problem, created_at)
SELECT county_id, id, 'promise', '', 'waiting', 0, 0, 0, NULL, 0 FROM place WHERE parent_id IS NULL
ON CONFLICT (county_id, id) DO UPDATE SET kind = 'promise', state = 'waiting', due_at = 0, attempts = 0, claimed_until = 0;

INSERT INTO wait_unfilled (county_id) SELECT id FROM county WHERE TRUE ON CONFLICT DO NOTHING;
