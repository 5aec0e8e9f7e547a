-- One row for each noun that has a public side, as `civic::public::Public` gives it. The rows of `search_text` are composed from these.
-- Both tables are derived. No backup holds them, and the job `search` rebuilds them.

CREATE TABLE listing (
    county_id UUID NOT NULL REFERENCES county (id),
    noun_id UUID NOT NULL,
    noun TEXT NOT NULL,
    parent_id UUID,
    text TEXT NOT NULL,
    -- The heading. All six columns are NULL for a part of its parent.
    kind TEXT,
    on_day TEXT,
    title TEXT,
    place_id UUID,
    number TEXT,
    stage TEXT,
    PRIMARY KEY (county_id, noun_id)
);
CREATE INDEX listing_parent ON listing (county_id, parent_id, noun_id) WHERE parent_id IS NOT NULL;

ALTER TABLE search_text ADD COLUMN parent_id UUID;
ALTER TABLE search_text ADD COLUMN township_id UUID;
ALTER TABLE search_text ADD COLUMN village_id UUID;
CREATE INDEX search_text_kind ON search_text (county_id, kind, seat);
CREATE INDEX search_text_township ON search_text (county_id, township_id, seat) WHERE township_id IS NOT NULL;
CREATE INDEX search_text_village ON search_text (county_id, village_id, seat) WHERE village_id IS NOT NULL;

-- The old rows keep answering until the worker has run this job. It takes the id that the first job of this kind had.
DELETE FROM job WHERE kind = 'search';
INSERT INTO job (county_id, id, kind, payload, state, due_at, attempts, claimed_until, problem, created_at)
    SELECT id, id, 'search', '', 'waiting', created_at, 0, 0, NULL, created_at FROM county;
