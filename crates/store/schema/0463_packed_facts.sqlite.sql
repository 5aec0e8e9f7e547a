-- Stop all servers: an older one cannot read packed facts.

-- Where this is set, `facts` is empty (docs/formats/packed-facts.md).
ALTER TABLE attic_entry ADD COLUMN packed_facts BYTEA;

-- Every column is part of the key, so a table with row ids held each row once more.
CREATE TABLE attic_matter_anew (
    county_id UUID NOT NULL,
    seq BIGINT NOT NULL,
    matter_id UUID NOT NULL,
    PRIMARY KEY (county_id, seq, matter_id),
    FOREIGN KEY (county_id, seq) REFERENCES attic_entry (county_id, seq)
) WITHOUT ROWID;
INSERT INTO attic_matter_anew SELECT county_id, seq, matter_id FROM attic_matter ORDER BY county_id, seq, matter_id;
DROP TABLE attic_matter;
ALTER TABLE attic_matter_anew RENAME TO attic_matter;
CREATE INDEX attic_matter_timeline ON attic_matter (county_id, matter_id, seq);
