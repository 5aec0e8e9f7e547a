-- "My data" and erasure find the rows of one person by index.
-- Ballots and answers get none: they exist only while a vote or conversation is open, and those are asked one by one.
CREATE INDEX attendance_resident ON attendance (county_id, resident_id);
CREATE INDEX roll_row_unit ON roll_row (county_id, unit_id, roll_id);
CREATE INDEX motion_recusal_unit ON motion_recusal (county_id, unit_id, motion_id);
CREATE INDEX panel_volunteer_resident ON panel_volunteer (county_id, resident_id, panel_id);
CREATE INDEX survey_part_taker ON survey_part (county_id, taker_id, survey_id);
CREATE INDEX statement_writer ON statement (county_id, writer_id, conversation_id) WHERE writer_id IS NOT NULL;
CREATE INDEX contribution_household ON contribution (county_id, household_id, id) WHERE household_id IS NOT NULL;
