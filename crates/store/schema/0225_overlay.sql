-- Rule packs that a county wrote by form. A row never changes: a change is the next version.
CREATE TABLE overlay (
    county_id UUID NOT NULL REFERENCES county (id),
    id UUID NOT NULL,
    pack TEXT NOT NULL,
    pack_version BIGINT NOT NULL,
    toml TEXT NOT NULL,
    PRIMARY KEY (county_id, id)
);
CREATE UNIQUE INDEX overlay_version ON overlay (county_id, pack, pack_version);
