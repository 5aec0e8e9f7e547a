-- Stop all servers: an older one would write without changing a county's version, so others would serve stale pages.

-- On PostgreSQL, every write of a county replaces its stamp (decision 0540). The stamp is random, so it counts nothing.
CREATE TABLE county_version (
    county_id UUID PRIMARY KEY,
    stamp UUID NOT NULL
);

-- The gifts and award payments that a project's opening voucher sums up. They are not booked again.
CREATE TABLE opening_cause (
    county_id UUID NOT NULL REFERENCES county (id),
    cause_id UUID NOT NULL,
    cause TEXT NOT NULL,
    PRIMARY KEY (county_id, cause_id, cause)
);
