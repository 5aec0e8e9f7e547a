-- That a dossier of a matter was taken: the digest of the list of its parts, and of the archive as it lies in the folder of files for some
-- days.

CREATE TABLE dossier (
    county_id UUID NOT NULL REFERENCES county (id),
    id UUID NOT NULL,
    matter_id UUID NOT NULL,
    entries BIGINT NOT NULL,
    sums_digest BYTEA NOT NULL,
    body_digest BYTEA NOT NULL,
    papers BOOLEAN NOT NULL,
    post TEXT,
    taken_on TEXT NOT NULL,
    recorded_at BIGINT NOT NULL,
    PRIMARY KEY (county_id, id),
    FOREIGN KEY (county_id, matter_id) REFERENCES matter (county_id, id)
);
CREATE INDEX dossier_matter ON dossier (county_id, matter_id, id);
