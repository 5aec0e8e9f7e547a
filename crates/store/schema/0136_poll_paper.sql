-- Two people count the paper ballots of a priority vote (docs/decisions/0136-paper-ballots.md).

-- A keeper asked to replace this ballot by paper. The voter objected to that, or says that no sheet arrived.
ALTER TABLE poll_ballot ADD COLUMN asked_on TEXT;
ALTER TABLE poll_ballot ADD COLUMN message_id UUID;
ALTER TABLE poll_ballot ADD COLUMN objected BOOLEAN NOT NULL DEFAULT FALSE;

-- Each sheet is typed twice. TRUE marks the checker's copy.
ALTER TABLE poll_sheet ADD COLUMN by_checker BOOLEAN NOT NULL DEFAULT FALSE;

CREATE TABLE poll_teller (
    county_id UUID NOT NULL REFERENCES county (id),
    poll_id UUID NOT NULL,
    account_id UUID NOT NULL,
    checker BOOLEAN NOT NULL,
    PRIMARY KEY (county_id, poll_id, account_id),
    FOREIGN KEY (county_id, poll_id) REFERENCES poll (county_id, id)
);

-- The checker's numbers, until the vote is counted.
CREATE TABLE poll_paper (
    county_id UUID NOT NULL REFERENCES county (id),
    poll_id UUID NOT NULL,
    went_out BIGINT,
    came_back BIGINT,
    retyped BIGINT NOT NULL,
    PRIMARY KEY (county_id, poll_id),
    FOREIGN KEY (county_id, poll_id) REFERENCES poll (county_id, id)
);

-- The public account of the paper, beside a result that is shown.
ALTER TABLE poll ADD COLUMN paper_handed BIGINT;
ALTER TABLE poll ADD COLUMN paper_out BIGINT;
ALTER TABLE poll ADD COLUMN paper_back BIGINT;
ALTER TABLE poll ADD COLUMN paper_differing BIGINT;
ALTER TABLE poll ADD COLUMN paper_retyped BIGINT;
ALTER TABLE poll ADD COLUMN paper_denied BIGINT;

-- A few ballots can be recovered from their digest by trying every possibility.
UPDATE poll SET ballots = NULL, file_digest = NULL, sheets = 0 WHERE ballots < 10;
