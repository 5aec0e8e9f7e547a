-- The affairs of a village, disclosed period by period. The sheet itself is an announcement; here stands what is owed, and what came of it.

CREATE TABLE disclosure (
    county_id UUID NOT NULL REFERENCES county (id),
    id UUID NOT NULL,
    village_id UUID NOT NULL,
    kind TEXT NOT NULL,
    from_on TEXT NOT NULL,
    until_on TEXT NOT NULL,
    due_on TEXT NOT NULL,
    rule TEXT NOT NULL,
    state TEXT NOT NULL,
    announcement_id UUID,
    disclosed_on TEXT,
    hangs_until TEXT,
    posting_rule TEXT,
    opened_at BIGINT NOT NULL,
    version BIGINT NOT NULL,
    PRIMARY KEY (county_id, id),
    FOREIGN KEY (county_id, village_id) REFERENCES place (county_id, id),
    FOREIGN KEY (county_id, announcement_id) REFERENCES announcement (county_id, id)
);
-- One sheet a village, kind and period, whoever opens it.
CREATE UNIQUE INDEX disclosure_period ON disclosure (county_id, village_id, kind, until_on);
CREATE INDEX disclosure_day ON disclosure (county_id, until_on, id);
CREATE INDEX disclosure_village ON disclosure (county_id, village_id, until_on, id);
CREATE INDEX disclosure_state ON disclosure (county_id, state, id);
CREATE INDEX disclosure_announcement ON disclosure (county_id, announcement_id);
