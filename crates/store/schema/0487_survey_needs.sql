-- Stop all servers: older programs know neither the duty to publish a report nor a need's survey.

-- The survey whose remarks a need sums up.
ALTER TABLE need ADD COLUMN survey_id UUID;

INSERT INTO wait_unfilled (county_id) SELECT DISTINCT county_id FROM annual_report WHERE state = 'draft' ON CONFLICT DO NOTHING;
