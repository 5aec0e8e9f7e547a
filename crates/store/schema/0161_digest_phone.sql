-- Staff who asked for the weekly digest of their late work. A staff account has no phone of its own.
CREATE TABLE digest_phone (
    county_id UUID NOT NULL REFERENCES county (id),
    account_id UUID NOT NULL,
    phone TEXT NOT NULL,
    -- The first day on which the next digest may go.
    next_on TEXT NOT NULL,
    PRIMARY KEY (county_id, account_id),
    FOREIGN KEY (county_id, account_id) REFERENCES account (county_id, id)
);
