-- Priority votes: what can be ticked, ballots beside whose they are until they are counted, sheets of paper of nobody, and then the file of
-- ballots with its result (docs/states/poll.md).

CREATE TABLE poll (
    county_id UUID NOT NULL REFERENCES county (id),
    id UUID NOT NULL,
    matter_id UUID NOT NULL,
    place_id UUID NOT NULL,
    title TEXT NOT NULL,
    budget_fen BIGINT NOT NULL,
    frame TEXT NOT NULL,
    invited BIGINT NOT NULL,
    decided_by TEXT NOT NULL,
    from_on TEXT NOT NULL,
    until_on TEXT NOT NULL,
    sheets BIGINT NOT NULL,
    state TEXT NOT NULL,
    ballots BIGINT,
    file_digest TEXT,
    chosen TEXT,
    lot TEXT,
    closed_on TEXT,
    created_at BIGINT NOT NULL,
    version BIGINT NOT NULL,
    PRIMARY KEY (county_id, id),
    FOREIGN KEY (county_id, matter_id) REFERENCES matter (county_id, id),
    FOREIGN KEY (county_id, place_id) REFERENCES place (county_id, id)
);
CREATE INDEX poll_matter ON poll (county_id, matter_id, id);
CREATE INDEX poll_state ON poll (county_id, state, until_on);

CREATE TABLE poll_option (
    county_id UUID NOT NULL REFERENCES county (id),
    poll_id UUID NOT NULL,
    position BIGINT NOT NULL,
    name TEXT NOT NULL,
    cost_fen BIGINT NOT NULL,
    note TEXT,
    matter_id UUID,
    PRIMARY KEY (county_id, poll_id, position),
    FOREIGN KEY (county_id, poll_id) REFERENCES poll (county_id, id),
    FOREIGN KEY (county_id, matter_id) REFERENCES matter (county_id, id)
);

-- Whose ballot says what, until the vote is counted; without picks: who took a sheet of paper.
CREATE TABLE poll_ballot (
    county_id UUID NOT NULL REFERENCES county (id),
    poll_id UUID NOT NULL,
    voter_id UUID NOT NULL,
    picks TEXT,
    PRIMARY KEY (county_id, poll_id, voter_id),
    FOREIGN KEY (county_id, poll_id) REFERENCES poll (county_id, id)
);

CREATE TABLE poll_sheet (
    county_id UUID NOT NULL REFERENCES county (id),
    id UUID NOT NULL,
    poll_id UUID NOT NULL,
    picks TEXT NOT NULL,
    PRIMARY KEY (county_id, id),
    FOREIGN KEY (county_id, poll_id) REFERENCES poll (county_id, id)
);
CREATE INDEX poll_sheet_poll ON poll_sheet (county_id, poll_id, id);

-- The ballots without names (Pabulib) and what `count budget` made of them.
CREATE TABLE poll_file (
    county_id UUID NOT NULL REFERENCES county (id),
    poll_id UUID NOT NULL,
    ballots TEXT NOT NULL,
    result TEXT NOT NULL,
    PRIMARY KEY (county_id, poll_id),
    FOREIGN KEY (county_id, poll_id) REFERENCES poll (county_id, id)
);
