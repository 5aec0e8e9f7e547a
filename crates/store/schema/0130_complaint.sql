-- Complaints: which office reads a need, when it was passed up, and when it was handed to another body.

ALTER TABLE need ADD COLUMN desk TEXT NOT NULL DEFAULT 'village';
ALTER TABLE need ADD COLUMN passed_on TEXT;
ALTER TABLE need ADD COLUMN handed_on TEXT;
CREATE INDEX need_private ON need (county_id, raised_on, id) WHERE desk <> 'village' OR sorting IN ('mediation', 'legal_channel');
