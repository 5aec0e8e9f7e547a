-- What stands where, for county, townships and villages: sums that a job reckons, so that no page walks through a county. Nothing of persons.

CREATE TABLE overview (
    county_id UUID NOT NULL REFERENCES county (id),
    place_id UUID NOT NULL,
    month TEXT NOT NULL,
    what TEXT NOT NULL,
    n BIGINT NOT NULL,
    PRIMARY KEY (county_id, place_id, month, what),
    FOREIGN KEY (county_id, place_id) REFERENCES place (county_id, id)
);
CREATE INDEX overview_month ON overview (county_id, month, place_id);
