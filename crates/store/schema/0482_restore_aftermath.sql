-- Stop all servers: an older one lets a held card in, and offers a payment without a look at the bank.

-- What a restore took back, once for each post whose list shows it.
CREATE TABLE taken_back (
    county_id UUID NOT NULL REFERENCES county (id),
    post TEXT NOT NULL,
    section BIGINT NOT NULL,
    noun_id UUID NOT NULL,
    noun TEXT NOT NULL,
    -- The newest entry that was lost. A restore that brings it back drops the row.
    entry_id UUID NOT NULL,
    place_id UUID NOT NULL,
    is_gone BOOLEAN NOT NULL,
    changed_on TEXT,
    number TEXT,
    amount_fen BIGINT,
    listed_on TEXT NOT NULL,
    PRIMARY KEY (county_id, post, section, noun_id, noun)
);
CREATE INDEX taken_back_listed ON taken_back (county_id, listed_on);

-- A card or an account (the key) that stays out for a resident, or as a whole if it is its own holder.
CREATE TABLE held_access (
    county_id UUID NOT NULL REFERENCES county (id),
    holder_id UUID NOT NULL,
    key_id UUID NOT NULL,
    place_id UUID NOT NULL,
    PRIMARY KEY (county_id, holder_id, key_id)
);
CREATE INDEX held_access_key ON held_access (county_id, key_id, holder_id);

-- A bill or a distribution that was unpaid in a restored backup, until somebody has looked at the bank.
CREATE TABLE bank_check (
    county_id UUID NOT NULL REFERENCES county (id),
    id UUID NOT NULL,
    PRIMARY KEY (county_id, id)
);
