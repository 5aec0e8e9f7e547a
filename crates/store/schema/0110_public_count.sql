-- What the pages of a county of twenty thousand matters need, so that they cost what they cost in one of a thousand.

-- How many public matters stand in which states. Written with each change of one, in the same transaction, so that no page is older
-- than the last write; it can be made again from `matter` at any time.
CREATE TABLE matter_count (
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
    n BIGINT NOT NULL,
    PRIMARY KEY (county_id, within_id, whole, plan, build, manage, evaluate, share)
);
INSERT INTO matter_count (county_id, within_id, whole, plan, build, manage, evaluate, share, n)
    SELECT county_id, county_id, TRUE, plan, build, manage, evaluate, share, COUNT(*) FROM matter
    WHERE number IS NOT NULL AND merged_into IS NULL GROUP BY county_id, plan, build, manage, evaluate, share;
INSERT INTO matter_count (county_id, within_id, whole, plan, build, manage, evaluate, share, n)
    SELECT county_id, township_id, TRUE, plan, build, manage, evaluate, share, COUNT(*) FROM matter
    WHERE number IS NOT NULL AND merged_into IS NULL AND township_id IS NOT NULL
    GROUP BY county_id, township_id, plan, build, manage, evaluate, share;
INSERT INTO matter_count (county_id, within_id, whole, plan, build, manage, evaluate, share, n)
    SELECT county_id, village_id, TRUE, plan, build, manage, evaluate, share, COUNT(*) FROM matter
    WHERE number IS NOT NULL AND merged_into IS NULL AND village_id IS NOT NULL
    GROUP BY county_id, village_id, plan, build, manage, evaluate, share;
INSERT INTO matter_count (county_id, within_id, whole, plan, build, manage, evaluate, share, n)
    SELECT county_id, place_id, FALSE, plan, build, manage, evaluate, share, COUNT(*) FROM matter
    WHERE number IS NOT NULL AND merged_into IS NULL GROUP BY county_id, place_id, plan, build, manage, evaluate, share;

-- Meetings to come are few among those that were.
CREATE INDEX meeting_village_to_come ON meeting (county_id, village_id, held_on, id) WHERE state IN ('convened', 'open');
