-- Stop all servers: older programs would not erase who supports a proposal, and cannot read a panel's talk.
ALTER TABLE idea ADD COLUMN place_id UUID;
ALTER TABLE idea ADD COLUMN kind TEXT;
ALTER TABLE idea ADD COLUMN title TEXT;
ALTER TABLE idea ADD COLUMN words TEXT;
ALTER TABLE idea ADD COLUMN varies_id UUID;
ALTER TABLE idea ADD COLUMN state TEXT;
ALTER TABLE idea ADD COLUMN desk TEXT;
ALTER TABLE idea ADD COLUMN since TEXT;
ALTER TABLE idea ADD COLUMN fault TEXT;
ALTER TABLE idea ADD COLUMN twin_id UUID;
ALTER TABLE idea ADD COLUMN support BIGINT;
ALTER TABLE idea ADD COLUMN backed_on TEXT;
ALTER TABLE idea ADD COLUMN checked_on TEXT;
ALTER TABLE idea ADD COLUMN entitled BIGINT;
ALTER TABLE idea ADD COLUMN struck BIGINT;
ALTER TABLE idea ADD COLUMN meeting_id UUID;
ALTER TABLE topic_option ADD COLUMN is_proposed BOOLEAN NOT NULL DEFAULT FALSE;
ALTER TABLE panel ADD COLUMN delegate_ids TEXT NOT NULL DEFAULT '';
ALTER TABLE meeting ADD COLUMN panel_id UUID;
ALTER TABLE meeting ADD COLUMN panel_villagers BIGINT;
ALTER TABLE meeting ADD COLUMN panel_delegates BIGINT;
ALTER TABLE point ADD COLUMN advice TEXT;
ALTER TABLE statement ADD COLUMN difference_id UUID;
ALTER TABLE statement ADD COLUMN stays_open TEXT;
CREATE INDEX idea_place ON idea (county_id, place_id, id) WHERE place_id IS NOT NULL;

CREATE TABLE idea_support (
    county_id UUID NOT NULL REFERENCES county (id),
    idea_id UUID NOT NULL,
    resident_id UUID NOT NULL,
    household_id UUID NOT NULL,
    id UUID NOT NULL,
    said_on TEXT NOT NULL,
    PRIMARY KEY (county_id, idea_id, resident_id, id),
    FOREIGN KEY (county_id, idea_id) REFERENCES idea (county_id, id),
    FOREIGN KEY (county_id, resident_id) REFERENCES resident (county_id, id),
    FOREIGN KEY (county_id, household_id) REFERENCES household (county_id, id)
);
CREATE INDEX idea_support_resident ON idea_support (county_id, resident_id);

CREATE TABLE option_note (
    county_id UUID NOT NULL REFERENCES county (id),
    matter_id UUID NOT NULL,
    option_id UUID NOT NULL,
    organisation_id UUID NOT NULL,
    verdict TEXT NOT NULL,
    text TEXT NOT NULL,
    written_on TEXT NOT NULL,
    PRIMARY KEY (county_id, matter_id, option_id, organisation_id),
    FOREIGN KEY (county_id, option_id) REFERENCES topic_option (county_id, id),
    FOREIGN KEY (county_id, organisation_id) REFERENCES organisation (county_id, id)
);

-- The day since which a hamlet counts as heard. The row of the village says since when the worker has looked.
CREATE TABLE matter_reach (
    county_id UUID NOT NULL REFERENCES county (id),
    matter_id UUID NOT NULL,
    place_id UUID NOT NULL,
    since TEXT NOT NULL,
    PRIMARY KEY (county_id, matter_id, place_id),
    FOREIGN KEY (county_id, matter_id) REFERENCES matter (county_id, id),
    FOREIGN KEY (county_id, place_id) REFERENCES place (county_id, id)
);
