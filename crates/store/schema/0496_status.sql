-- Stop all servers: an older one does not keep a matter's status up to date.

ALTER TABLE matter ADD COLUMN phase TEXT NOT NULL DEFAULT 'new';
ALTER TABLE matter ADD COLUMN caveat TEXT;
ALTER TABLE matter ADD COLUMN open_stage TEXT;
ALTER TABLE matter ADD COLUMN is_confirmed BOOLEAN NOT NULL DEFAULT FALSE;
CREATE INDEX need_raised ON need (county_id, raised_on);

DROP INDEX matter_failed;
DROP INDEX matter_at_work;
CREATE INDEX matter_in_stage ON matter (county_id, moved_at, id, township_id, phase, open_stage, categories) WHERE open_stage IS NOT NULL;
CREATE INDEX matter_village_in_stage ON matter (county_id, village_id, moved_at, id) WHERE open_stage IS NOT NULL;

-- How many public matters stand in which states. It is written with each change of one.
CREATE TABLE status_count (
    county_id UUID NOT NULL REFERENCES county (id),
    -- A place; the county's own id for the county.
    within_id UUID NOT NULL,
    -- Whether what lies below the place counts as well.
    whole BOOLEAN NOT NULL,
    plan TEXT NOT NULL,
    build TEXT NOT NULL,
    manage TEXT NOT NULL,
    evaluate TEXT NOT NULL,
    share TEXT NOT NULL,
    phase TEXT NOT NULL,
    -- Empty for a matter that counts in no stage.
    open_stage TEXT NOT NULL,
    n BIGINT NOT NULL,
    PRIMARY KEY (county_id, within_id, whole, plan, build, manage, evaluate, share, phase, open_stage)
);
INSERT INTO status_count (county_id, within_id, whole, plan, build, manage, evaluate, share, phase, open_stage, n)
    SELECT county_id, within_id, whole, plan, build, manage, evaluate, share, 'new', '', n FROM matter_count WHERE n <> 0;
DROP TABLE matter_count;

-- Totals without the new measures must not pass for current ones.
DELETE FROM overview WHERE what IN ('counted_day', 'counted_entries');

-- Rebuilding the tasks derives the statuses first, and moves their counts.
INSERT INTO wait_unfilled (county_id) SELECT id FROM county WHERE TRUE ON CONFLICT DO NOTHING;

-- The worker joins the open promises of one work.
INSERT INTO job (county_id, id, kind, payload, state, due_at, attempts, claimed_until, problem, created_at)
SELECT county_id, id, 'promise', '', 'waiting', 0, 0, 0, NULL, 0 FROM place WHERE parent_id IS NULL
ON CONFLICT (county_id, id) DO UPDATE SET kind = 'promise', state = 'waiting', due_at = 0, attempts = 0, claimed_until = 0;

-- Proposals enter the search.
DELETE FROM job WHERE kind = 'search';
INSERT INTO job (county_id, id, kind, payload, state, due_at, attempts, claimed_until, problem, created_at)
    SELECT id, id, 'search', '', 'waiting', created_at, 0, 0, NULL, created_at FROM county;
