-- Stop all servers: older programs cannot read a leading group, the new kinds of activity or an organisation's promise.
ALTER TABLE organisation ADD COLUMN document TEXT;
ALTER TABLE activity ADD COLUMN minute BIGINT;
ALTER TABLE activity ADD COLUMN venue TEXT;
ALTER TABLE activity ADD COLUMN invited_ids TEXT NOT NULL DEFAULT '';
ALTER TABLE activity ADD COLUMN file_ids TEXT NOT NULL DEFAULT '';
ALTER TABLE announcement ADD COLUMN organisation_id UUID;
ALTER TABLE meeting ADD COLUMN organisation_id UUID;
ALTER TABLE meeting ADD COLUMN form_name TEXT;
ALTER TABLE promise ADD COLUMN organisation_id UUID;
ALTER TABLE matter ADD COLUMN programme_id UUID;
CREATE INDEX meeting_organisation ON meeting (county_id, organisation_id, id) WHERE organisation_id IS NOT NULL;
CREATE INDEX promise_organisation ON promise (county_id, organisation_id, id) WHERE organisation_id IS NOT NULL;
CREATE INDEX matter_programme ON matter (county_id, programme_id, id) WHERE programme_id IS NOT NULL;
