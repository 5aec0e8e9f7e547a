-- What a county sets in place of the installation's defaults. A county without a row, or with NULL, has the default.

CREATE TABLE county_setting (
    county_id UUID NOT NULL REFERENCES county (id),
    gateway TEXT,
    sealed_secret TEXT,
    signature TEXT,
    quiet_from BIGINT,
    quiet_until BIGINT,
    PRIMARY KEY (county_id)
);
