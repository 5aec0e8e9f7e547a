-- Stop all servers: older programs do not know these nouns, and would not erase who made an offer.
CREATE TABLE resource (
    county_id UUID NOT NULL REFERENCES county (id),
    id UUID NOT NULL,
    side TEXT NOT NULL,
    trade TEXT NOT NULL,
    units BIGINT NOT NULL,
    place_id UUID NOT NULL,
    place_ids TEXT NOT NULL,
    organisation_id UUID,
    resident_id UUID,
    helper_digest TEXT,
    matter_id UUID,
    project_id UUID,
    line BIGINT,
    base_id UUID,
    posted_on TEXT NOT NULL,
    until_on TEXT NOT NULL,
    agreed BIGINT NOT NULL,
    agreed_on TEXT,
    introductions TEXT NOT NULL,
    version BIGINT NOT NULL,
    PRIMARY KEY (county_id, id),
    FOREIGN KEY (county_id, place_id) REFERENCES place (county_id, id),
    FOREIGN KEY (county_id, organisation_id) REFERENCES organisation (county_id, id),
    FOREIGN KEY (county_id, resident_id) REFERENCES resident (county_id, id),
    FOREIGN KEY (county_id, matter_id) REFERENCES matter (county_id, id),
    FOREIGN KEY (county_id, project_id) REFERENCES project (county_id, id),
    FOREIGN KEY (county_id, base_id) REFERENCES practice_base (county_id, id)
);
CREATE INDEX resource_until ON resource (county_id, until_on);
CREATE INDEX resource_resident ON resource (county_id, resident_id);
CREATE INDEX resource_project ON resource (county_id, project_id);

-- A pledge that an agreement made. Withdrawing it gives the units back to both sides.
CREATE TABLE resource_pledge (
    county_id UUID NOT NULL REFERENCES county (id),
    contribution_id UUID NOT NULL,
    offer_id UUID NOT NULL,
    want_id UUID NOT NULL,
    units BIGINT NOT NULL,
    PRIMARY KEY (county_id, contribution_id),
    FOREIGN KEY (county_id, offer_id) REFERENCES resource (county_id, id),
    FOREIGN KEY (county_id, want_id) REFERENCES resource (county_id, id)
);

CREATE TABLE annual_report (
    county_id UUID NOT NULL REFERENCES county (id),
    id UUID NOT NULL,
    place_id UUID NOT NULL,
    organisation_id UUID,
    until_on TEXT NOT NULL,
    edition BIGINT NOT NULL,
    state TEXT NOT NULL,
    opening TEXT NOT NULL,
    problems TEXT NOT NULL,
    next_steps TEXT NOT NULL,
    reason TEXT,
    figures TEXT NOT NULL,
    counted_on TEXT NOT NULL,
    version BIGINT NOT NULL,
    PRIMARY KEY (county_id, id),
    FOREIGN KEY (county_id, place_id) REFERENCES place (county_id, id),
    FOREIGN KEY (county_id, organisation_id) REFERENCES organisation (county_id, id)
);
CREATE INDEX annual_report_place ON annual_report (county_id, place_id, id);

-- The public records behind each figure.
CREATE TABLE annual_report_row (
    county_id UUID NOT NULL REFERENCES county (id),
    report_id UUID NOT NULL,
    figure TEXT NOT NULL,
    record_id UUID NOT NULL,
    PRIMARY KEY (county_id, report_id, figure, record_id),
    FOREIGN KEY (county_id, report_id) REFERENCES annual_report (county_id, id)
);

-- How many different households of a village took part from 1 January to a day, rounded down to fives.
CREATE TABLE stage_households (
    county_id UUID NOT NULL REFERENCES county (id),
    place_id UUID NOT NULL,
    until_on TEXT NOT NULL,
    figure TEXT NOT NULL,
    n BIGINT NOT NULL,
    PRIMARY KEY (county_id, place_id, until_on, figure),
    FOREIGN KEY (county_id, place_id) REFERENCES place (county_id, id)
);
