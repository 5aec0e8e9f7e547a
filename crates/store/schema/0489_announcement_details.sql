-- Stop all servers: older programs know neither a correction of the details nor the duty to pass a dividend to an heir.

-- Both are NULL unless the correction changed the details.
ALTER TABLE announcement_correction ADD COLUMN original_before TEXT;
ALTER TABLE announcement_correction ADD COLUMN original_after TEXT;

-- Many kinds of pending task now start and end with the steps of their nouns.
INSERT INTO wait_unfilled (county_id) SELECT id FROM county WHERE TRUE ON CONFLICT DO NOTHING;
