-- Stop all servers: an older program would record a motion's count without what the motion decides.

-- The answer to "What is to be decided?". NULL for the motions that are stored already.
ALTER TABLE motion ADD COLUMN affair TEXT;
