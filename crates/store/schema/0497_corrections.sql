-- Stop all servers: an older one misses a neighbour's "not yet", and cannot read a job without a talk.

ALTER TABLE promise ADD COLUMN doubted_on TEXT;

-- The slip of each neighbour who said "not yet". It names no person and no hour.
CREATE TABLE promise_doubt (
    county_id UUID NOT NULL REFERENCES county (id),
    id UUID NOT NULL,
    promise_id UUID NOT NULL,
    code TEXT NOT NULL,
    is_standing BOOLEAN NOT NULL,
    PRIMARY KEY (county_id, id),
    UNIQUE (county_id, code),
    FOREIGN KEY (county_id, promise_id) REFERENCES promise (county_id, id)
);
CREATE INDEX promise_doubt_promise ON promise_doubt (county_id, promise_id, is_standing);

-- A job that the two committees decided has no talk.
ALTER TABLE doorstep ALTER COLUMN meeting_id DROP NOT NULL;

CREATE INDEX matter_township_private ON matter (county_id, township_id, moved_at, id) WHERE private_number IS NOT NULL;
