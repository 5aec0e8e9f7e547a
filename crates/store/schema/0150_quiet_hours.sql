-- The hours in which a phone gets no messages. An account without a row has the default hours.

CREATE TABLE quiet_hours (
    county_id UUID NOT NULL REFERENCES county (id),
    account_id UUID NOT NULL,
    from_hour BIGINT NOT NULL,
    until_hour BIGINT NOT NULL,
    PRIMARY KEY (county_id, account_id),
    FOREIGN KEY (county_id, account_id) REFERENCES account (county_id, id)
);
