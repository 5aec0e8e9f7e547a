-- Stop all servers: an older one cannot read packed facts.

-- Where this is set, `facts` is empty (docs/formats/packed-facts.md).
ALTER TABLE attic_entry ADD COLUMN packed_facts BYTEA;

-- Every column is part of the key, so a table with row ids held each row once more.
ALTER TABLE attic_matter RENAME TO attic_matter_old;
CREATE TABLE attic_matter (
    county_id UUID NOT NULL,
    seq BIGINT NOT NULL,
    matter_id UUID NOT NULL,
    PRIMARY KEY (county_id, seq, matter_id),
    FOREIGN KEY (county_id, seq) REFERENCES attic_entry (county_id, seq)
) WITHOUT ROWID;
INSERT INTO attic_matter SELECT county_id, seq, matter_id FROM attic_matter_old ORDER BY county_id, seq, matter_id;
DROP TABLE attic_matter_old;
CREATE INDEX attic_matter_timeline ON attic_matter (county_id, matter_id, seq);
