-- Stop all servers: older programs would type bills into a book that copies the agency's list.

-- Where a new book's bills are signed. NULL until the county has been asked.
ALTER TABLE county ADD COLUMN signing_way TEXT;
UPDATE county SET signing_way = 'here';

-- Months before `signing_since` went the other way.
ALTER TABLE cashbook ADD COLUMN signing_way TEXT NOT NULL DEFAULT 'here';
ALTER TABLE cashbook ADD COLUMN signing_since TEXT;
ALTER TABLE cashbook ADD COLUMN ended_on TEXT;

-- The agency's list of a month, with one of its rows on each line.
ALTER TABLE month_end ADD COLUMN agency_opening_fen BIGINT;
ALTER TABLE month_end ADD COLUMN agency_lines TEXT NOT NULL DEFAULT '';
ALTER TABLE month_end ADD COLUMN agency_confirmed_on TEXT;
ALTER TABLE month_end ADD COLUMN agency_tied_on TEXT;
ALTER TABLE month_end ADD COLUMN agency_gap_fen BIGINT NOT NULL DEFAULT 0;
