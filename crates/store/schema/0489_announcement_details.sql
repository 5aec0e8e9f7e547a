-- Stop all servers: older programs know neither a correction of the details nor the duty to pass a dividend to an heir.

-- Both are NULL unless the correction changed the details.
ALTER TABLE announcement_correction ADD COLUMN original_before TEXT;
ALTER TABLE announcement_correction ADD COLUMN original_after TEXT;

INSERT INTO wait_unfilled (county_id) SELECT DISTINCT county_id FROM distribution WHERE state IN ('filed', 'paying') ON CONFLICT DO NOTHING;
