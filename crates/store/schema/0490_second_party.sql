-- Stop all servers: older programs would pay a small job without supervision, and know neither the new notes nor the new duties.

-- The day on which the appointing office said that the holder is not the namesake whom it was asked about.
ALTER TABLE standing ADD COLUMN namesake_on TEXT;

-- The need whose raiser said no, while that no stands. The nil id stands for a neighbour, or for several people.
ALTER TABLE promise ADD COLUMN objection_need_id UUID;
-- The day on which the level above lifted a no.
ALTER TABLE promise ADD COLUMN lifted_on TEXT;

-- The office that answers an objection which staff entered after its period.
ALTER TABLE objection ADD COLUMN decided_by TEXT;

-- Stored doubts, contested verdicts and posts that exclude each other become duties.
INSERT INTO wait_unfilled (county_id) SELECT id FROM county WHERE TRUE ON CONFLICT DO NOTHING;

-- What a refund gives back: a source and a sum in fen on each line.
ALTER TABLE bill ADD COLUMN refunds TEXT NOT NULL DEFAULT '';
