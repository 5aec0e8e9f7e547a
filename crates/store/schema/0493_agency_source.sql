-- Stop all servers: older programs cannot read a line of the agency's list that names what it pays or reverses.

-- Who uploaded the list. NULL without an upload, and for the lists that are stored already.
ALTER TABLE month_end ADD COLUMN agency_source TEXT;

-- Sentences that name the rows of the file which were left out, one on each line.
ALTER TABLE month_end ADD COLUMN agency_left_out TEXT NOT NULL DEFAULT '';

-- A job kept its task for a bill after its book had begun to copy the agency's list.
INSERT INTO wait_unfilled (county_id) SELECT DISTINCT county_id FROM cashbook WHERE signing_since IS NOT NULL ON CONFLICT DO NOTHING;

-- Mediated disputes are counted with the private answers.
DROP INDEX need_household;
CREATE INDEX need_household ON need (county_id, village_id, raised_on) WHERE sorting IN ('household', 'mediation');
