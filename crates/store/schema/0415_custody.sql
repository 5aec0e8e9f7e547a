-- How this installation holds a county. A county without a row is open, and its key follows from the installation's secret.
-- The row has no foreign key: it outlives a county that has left, so that its links still lead on.

CREATE TABLE custody (
    county_id UUID PRIMARY KEY,
    state TEXT NOT NULL,
    host TEXT,
    address TEXT,
    note TEXT,
    wrapped_key BYTEA,
    version BIGINT NOT NULL
);
