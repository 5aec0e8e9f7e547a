-- The worker's survey and the metrics read the open jobs of all counties at once. Jobs that are done would be most of any other index.
CREATE INDEX job_open ON job (county_id, state, due_at, claimed_until) WHERE state <> 'done';
