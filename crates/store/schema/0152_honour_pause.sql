-- A resident who declined public thanks is not asked again until this day. The row names no matter.

CREATE TABLE honour_pause (
    county_id UUID NOT NULL REFERENCES county (id),
    resident_id UUID NOT NULL,
    until_on TEXT NOT NULL,
    PRIMARY KEY (county_id, resident_id),
    FOREIGN KEY (county_id, resident_id) REFERENCES resident (county_id, id)
);
CREATE INDEX honour_pause_until ON honour_pause (county_id, until_on);
