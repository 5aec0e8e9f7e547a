-- Stop all servers: an older program would not see the entries that move to the attic.

-- Old sealed entries. Each has the columns that it had in `entry`.
CREATE TABLE attic_entry (
    county_id UUID NOT NULL REFERENCES county (id),
    id UUID NOT NULL,
    at BIGINT NOT NULL,
    turn BIGINT NOT NULL,
    verb TEXT NOT NULL,
    noun TEXT NOT NULL,
    noun_id UUID NOT NULL,
    post TEXT,
    actor BYTEA,
    facts TEXT NOT NULL,
    seq BIGINT NOT NULL,
    hash_kind TEXT,
    hash BYTEA,
    -- Its rows of `entry_salt`, one after the other: the field in UTF-8, a zero byte, and 16 bytes of salt.
    salts BYTEA NOT NULL,
    PRIMARY KEY (county_id, seq),
    UNIQUE (county_id, noun, noun_id, turn)
);

-- The key begins with the number, so that a backup finds new rows at the table's end only.
CREATE TABLE attic_matter (
    county_id UUID NOT NULL,
    seq BIGINT NOT NULL,
    matter_id UUID NOT NULL,
    PRIMARY KEY (county_id, seq, matter_id),
    FOREIGN KEY (county_id, seq) REFERENCES attic_entry (county_id, seq)
);
CREATE INDEX attic_matter_timeline ON attic_matter (county_id, matter_id, seq);

-- A closed matter in the attic has left the look-alikes. The index holds the closed ones that have not.
ALTER TABLE matter ADD COLUMN in_attic BOOLEAN NOT NULL DEFAULT FALSE;
CREATE INDEX matter_closed ON matter (county_id, plan, moved_at)
    WHERE plan = 'closed' AND NOT in_attic AND 'open' NOT IN (build, manage, evaluate, share);
