-- Public notices that a county retires a function or closes its installation.

CREATE TABLE retirement (
    county_id UUID NOT NULL REFERENCES county (id),
    id UUID NOT NULL,
    place_id UUID NOT NULL,
    kind TEXT NOT NULL,
    reason TEXT NOT NULL,
    alternative TEXT NOT NULL,
    announced_on TEXT NOT NULL,
    until_on TEXT NOT NULL,
    called_off_on TEXT,
    version BIGINT NOT NULL,
    PRIMARY KEY (county_id, id),
    FOREIGN KEY (county_id, place_id) REFERENCES place (county_id, id)
);
CREATE UNIQUE INDEX retirement_standing ON retirement (county_id, kind) WHERE called_off_on IS NULL;
CREATE INDEX retirement_called_off ON retirement (county_id, called_off_on, id);
CREATE INDEX retirement_place ON retirement (county_id, place_id, id);
