-- Stop all servers: older programs cannot read the new kinds of consent, notification and clearance.
-- A keyed digest of the sign-in that gave a household's online signature.
ALTER TABLE due ADD COLUMN signer TEXT;
-- The words and the volunteer of a point from a phone, while they wait for the keeper's review.
ALTER TABLE point ADD COLUMN withheld_text TEXT;
ALTER TABLE point ADD COLUMN withheld_by TEXT;
CREATE INDEX point_withheld ON point (county_id, raised_at, id) WHERE withheld_text IS NOT NULL OR withheld_by IS NOT NULL;
