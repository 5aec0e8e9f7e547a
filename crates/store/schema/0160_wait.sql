-- Derived from each noun's waits(); see docs/decisions/0160-waits.md. Backups leave it out.
CREATE TABLE wait (
    county_id UUID NOT NULL REFERENCES county (id),
    noun_id UUID NOT NULL,
    nth BIGINT NOT NULL,
    noun TEXT NOT NULL,
    kind TEXT NOT NULL,
    bearing TEXT NOT NULL,
    audience TEXT NOT NULL,
    -- The post in whose work list it stands; NULL for residents and for the program.
    post TEXT,
    -- The place whose residents are asked, or one household, person, account or organisation.
    whom_id UUID,
    barred_id UUID,
    -- The noun's own place, which decides who may act.
    origin_id UUID NOT NULL,
    -- The place under which lists find it: the successor, if its own place has ended.
    place_id UUID NOT NULL,
    township_id UUID,
    village_id UUID,
    matter_id UUID,
    page_id UUID NOT NULL,
    title TEXT,
    about TEXT,
    amount_fen BIGINT,
    urgent BOOLEAN NOT NULL,
    since_on TEXT,
    -- 0001-01-01 and 9999-12-31 stand for no day, so that an index sorts them.
    from_on TEXT NOT NULL,
    due_on TEXT NOT NULL,
    until_on TEXT NOT NULL,
    PRIMARY KEY (county_id, noun_id, nth)
);
CREATE INDEX wait_whom ON wait (county_id, whom_id, until_on) WHERE whom_id IS NOT NULL;
CREATE INDEX wait_matter ON wait (county_id, matter_id, bearing) WHERE matter_id IS NOT NULL;
CREATE INDEX wait_county ON wait (county_id, due_on, kind, noun_id) WHERE post IS NOT NULL;
CREATE INDEX wait_township ON wait (county_id, township_id, due_on, kind, noun_id) WHERE post IS NOT NULL;
CREATE INDEX wait_village ON wait (county_id, village_id, due_on, kind, noun_id) WHERE post IS NOT NULL;
CREATE INDEX wait_urgent ON wait (county_id, village_id, urgent, due_on, kind, noun_id) WHERE urgent = TRUE;
CREATE INDEX wait_public ON wait (county_id, village_id, audience, due_on, kind, noun_id) WHERE audience = 'public';
CREATE INDEX wait_office ON wait (county_id, post, due_on, kind, noun_id) WHERE post <> 'committee';
CREATE INDEX wait_sweep ON wait (county_id, noun, from_on) WHERE kind = 'sweep';

-- Counties whose waits `wugong migrate` still has to derive. A release that changes a waits() inserts them again.
CREATE TABLE wait_unfilled (
    county_id UUID NOT NULL REFERENCES county (id),
    PRIMARY KEY (county_id)
);
INSERT INTO wait_unfilled (county_id) SELECT id FROM county;

-- Only the former work list read it.
DROP INDEX motion_outcome;
