-- Stop all servers: older programs would not end the way back of a step that they build on, and cannot read its entries.

-- A step of staff that can still be taken back. `summary`, `copies` and `input` are encrypted.
CREATE TABLE step (
    county_id UUID NOT NULL REFERENCES county (id),
    id UUID NOT NULL,
    place_id UUID NOT NULL,
    -- The place of the author's post, or her organisation.
    body_id UUID NOT NULL,
    post TEXT NOT NULL,
    owner TEXT NOT NULL,
    action TEXT NOT NULL,
    second_post TEXT,
    is_personal BOOLEAN NOT NULL,
    migrations BIGINT NOT NULL,
    made_at BIGINT NOT NULL,
    summary TEXT NOT NULL,
    copies TEXT NOT NULL,
    input TEXT NOT NULL,
    PRIMARY KEY (county_id, id)
);
CREATE INDEX step_body ON step (county_id, body_id, post, id);
CREATE INDEX step_age ON step (county_id, made_at);

-- An erasure of the named row deletes the step. So does any write that names it, if the step rests on it.
CREATE TABLE step_name (
    county_id UUID NOT NULL REFERENCES county (id),
    named_id UUID NOT NULL,
    step_id UUID NOT NULL,
    is_watched BOOLEAN NOT NULL,
    made_at BIGINT NOT NULL,
    PRIMARY KEY (county_id, named_id, step_id)
);
CREATE INDEX step_name_age ON step_name (county_id, made_at);

-- The rows and numbers that went with a step. The revision has the day and the reason.
CREATE TABLE struck (
    county_id UUID NOT NULL REFERENCES county (id),
    revision_id UUID NOT NULL,
    position BIGINT NOT NULL,
    -- An id or a public number, as it stood in addresses.
    address TEXT NOT NULL,
    cashbook_id UUID,
    bill_number BIGINT,
    PRIMARY KEY (county_id, revision_id, position),
    FOREIGN KEY (county_id, revision_id) REFERENCES revision (county_id, id)
);
CREATE INDEX struck_address ON struck (county_id, address);
CREATE INDEX struck_bill ON struck (county_id, cashbook_id, bill_number);
