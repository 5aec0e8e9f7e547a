-- Stop all servers: an older one would write without deleting a stamp, so nights would keep its old rows.

-- A night stamps each large table and key range, and the next write there deletes the stamp (decision 0542).
CREATE TABLE backup_stamp (
    county_id UUID NOT NULL REFERENCES county (id),
    name TEXT NOT NULL,
    stamp UUID NOT NULL,
    PRIMARY KEY (county_id, name)
);
