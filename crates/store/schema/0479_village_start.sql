-- Stop all servers: an older one leaves the new fact out of a village's record entries, so `verify` would fail.

-- The village has said that it keeps no cash book here.
ALTER TABLE place ADD COLUMN declines_cashbook BOOLEAN NOT NULL DEFAULT FALSE;
