-- Stop all servers: an older one does not keep a matter's outcome up to date, and cannot check its result's name.
ALTER TABLE matter ADD COLUMN result_name TEXT;
ALTER TABLE matter ADD COLUMN outcome TEXT;
ALTER TABLE matter ADD COLUMN ended_on TEXT;
ALTER TABLE matter ADD COLUMN cost_fen BIGINT;

CREATE INDEX matter_ended ON matter (county_id, ended_on, id, outcome, township_id) WHERE outcome IS NOT NULL;
CREATE INDEX matter_village_ended ON matter (county_id, village_id, ended_on, id) WHERE outcome IS NOT NULL;
CREATE INDEX responsibility_matter ON responsibility (county_id, matter_id) WHERE matter_id IS NOT NULL;

-- Rebuilding the tasks derives the outcomes first.
INSERT INTO wait_unfilled (county_id) SELECT id FROM county WHERE TRUE ON CONFLICT DO NOTHING;
