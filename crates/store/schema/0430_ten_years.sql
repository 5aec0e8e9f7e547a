-- Only adds.

-- The overview sums the last 24 months. The first index holds all that it asks of a matter.
CREATE INDEX matter_created ON matter (county_id, created_on, village_id, township_id) WHERE number IS NOT NULL AND merged_into IS NULL;
CREATE INDEX contribution_given ON contribution (county_id, given_on);
CREATE INDEX survey_closed ON survey (county_id, closed_on) WHERE closed_on IS NOT NULL;
CREATE INDEX waiver_day ON waiver (county_id, waived_on);
CREATE INDEX inspection_noted ON inspection (county_id, noted_on);

-- Every first page shows the matters at work. A matter that never passes the first stage has no entry here.
CREATE INDEX matter_at_work ON matter (county_id, moved_at, id) WHERE build = 'open' OR manage = 'open' OR evaluate = 'open' OR share = 'open';

-- What was heard in one year.
CREATE INDEX need_raised ON need (county_id, village_id, raised_on);

-- A township's resolutions, and the payments of a period.
CREATE INDEX resolution_township ON resolution (county_id, township_id, resolved_on, id);
CREATE INDEX payment_paid ON payment (county_id, state, paid_on);
