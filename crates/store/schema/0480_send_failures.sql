-- Only adds.

-- The failed messages since the last delivery, at most nine for an account and for each of its templates.
CREATE TABLE send_failure (
    county_id UUID NOT NULL REFERENCES county (id),
    part TEXT NOT NULL,
    -- Empty for the whole account.
    template TEXT NOT NULL,
    evidence TEXT NOT NULL,
    -- The remainder of the number by 251.
    recipient BIGINT NOT NULL,
    PRIMARY KEY (county_id, part, template, evidence, recipient)
);
