-- Promises: what a post owes the residents. No column names a resident.

CREATE TABLE promise (
    county_id UUID NOT NULL REFERENCES county (id),
    id UUID NOT NULL,
    source TEXT NOT NULL,
    source_id UUID,
    matter_id UUID,
    place_id UUID NOT NULL,
    township_id UUID,
    village_id UUID,
    post TEXT NOT NULL,
    what TEXT NOT NULL,
    who_acts TEXT,
    made_on TEXT NOT NULL,
    due_on TEXT,
    state TEXT NOT NULL,
    expected_on TEXT,
    note TEXT,
    photo_id UUID,
    ended_on TEXT,
    disputed_on TEXT,
    -- The part of the list in which it stands, and the day that orders it there. Both follow from the columns above.
    shelf TEXT NOT NULL,
    shelf_on TEXT NOT NULL,
    version BIGINT NOT NULL,
    PRIMARY KEY (county_id, id),
    FOREIGN KEY (county_id, matter_id) REFERENCES matter (county_id, id),
    FOREIGN KEY (county_id, place_id) REFERENCES place (county_id, id),
    FOREIGN KEY (county_id, photo_id) REFERENCES file (county_id, id)
);
CREATE UNIQUE INDEX promise_source ON promise (county_id, source_id);
CREATE INDEX promise_matter ON promise (county_id, matter_id, id);
CREATE INDEX promise_place ON promise (county_id, place_id, id);
CREATE INDEX promise_photo ON promise (county_id, photo_id);
CREATE INDEX promise_village ON promise (county_id, village_id, shelf, shelf_on, id);
CREATE INDEX promise_shelf ON promise (county_id, shelf, shelf_on, id);

-- How often residents reminded the post. One number for a promise: no person, no digest of a person, no day.
CREATE TABLE promise_reminder (
    county_id UUID NOT NULL REFERENCES county (id),
    promise_id UUID NOT NULL,
    reminders BIGINT NOT NULL,
    PRIMARY KEY (county_id, promise_id),
    FOREIGN KEY (county_id, promise_id) REFERENCES promise (county_id, id)
);

-- The worker makes the promises of open resolutions, points and tasks. The id of the county's own place is free among its jobs.
INSERT INTO job (county_id, id, kind, payload, state, due_at, attempts, claimed_until, problem, created_at)
    SELECT county_id, id, 'promise', '', 'waiting', 0, 0, 0, NULL, 0 FROM place WHERE parent_id IS NULL;
