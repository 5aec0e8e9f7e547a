-- Texts that the check stopped, the clearances of their alarms, and requests to take published words down.
CREATE TABLE held_text (
    county_id UUID NOT NULL REFERENCES county (id),
    id UUID NOT NULL,
    place_id UUID NOT NULL,
    author_id UUID NOT NULL,
    text TEXT NOT NULL,
    form TEXT,
    asked_on TEXT NOT NULL,
    PRIMARY KEY (county_id, id),
    FOREIGN KEY (county_id, place_id) REFERENCES place (county_id, id),
    FOREIGN KEY (county_id, author_id) REFERENCES account (county_id, id)
);
CREATE INDEX held_text_author ON held_text (county_id, author_id, asked_on);
CREATE INDEX held_text_place ON held_text (county_id, place_id, asked_on);
CREATE INDEX held_text_day ON held_text (county_id, asked_on);

CREATE TABLE clearance (
    county_id UUID NOT NULL REFERENCES county (id),
    id UUID NOT NULL,
    held_id UUID,
    place_id UUID NOT NULL,
    harm TEXT NOT NULL,
    resident_id UUID,
    sentence TEXT NOT NULL,
    state TEXT NOT NULL,
    reason TEXT,
    version BIGINT NOT NULL,
    PRIMARY KEY (county_id, id),
    FOREIGN KEY (county_id, held_id) REFERENCES held_text (county_id, id),
    FOREIGN KEY (county_id, place_id) REFERENCES place (county_id, id),
    FOREIGN KEY (county_id, resident_id) REFERENCES resident (county_id, id)
);
CREATE INDEX clearance_held ON clearance (county_id, held_id, id);
CREATE INDEX clearance_place ON clearance (county_id, place_id, harm);
CREATE INDEX clearance_resident ON clearance (county_id, resident_id, id);
CREATE INDEX clearance_state ON clearance (county_id, state);

CREATE TABLE removal (
    county_id UUID NOT NULL REFERENCES county (id),
    id UUID NOT NULL,
    code TEXT NOT NULL,
    place_id UUID NOT NULL,
    office_id UUID NOT NULL,
    words TEXT NOT NULL,
    note TEXT NOT NULL,
    due_on TEXT NOT NULL,
    state TEXT NOT NULL,
    answer TEXT,
    version BIGINT NOT NULL,
    PRIMARY KEY (county_id, id),
    FOREIGN KEY (county_id, place_id) REFERENCES place (county_id, id),
    FOREIGN KEY (county_id, office_id) REFERENCES place (county_id, id)
);
CREATE UNIQUE INDEX removal_code ON removal (county_id, code);
CREATE INDEX removal_state ON removal (county_id, state);

-- Officers who wrote the text or hold a post where it was written. They never see the request.
CREATE TABLE removal_recusal (
    county_id UUID NOT NULL REFERENCES county (id),
    removal_id UUID NOT NULL,
    account_id UUID NOT NULL,
    PRIMARY KEY (county_id, removal_id, account_id),
    FOREIGN KEY (county_id, removal_id) REFERENCES removal (county_id, id),
    FOREIGN KEY (county_id, account_id) REFERENCES account (county_id, id)
);

-- A text of the county is compared with the names of the whole county.
CREATE INDEX resident_whole_name ON resident (county_id, name);
