-- Stop all servers: an older one cannot read the overview's new totals.

-- The counts of stages leave failed matters out, and read them from this index alone.
CREATE INDEX matter_failed ON matter (county_id, village_id, township_id, place_id, plan, build, manage, evaluate, share, outcome)
    WHERE outcome = 'failed';
CREATE INDEX facility_faulty ON facility (county_id, state, place_id) WHERE state = 'faulty';
