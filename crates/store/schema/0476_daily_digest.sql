-- Stop all servers: an older one cannot read a session that stays on a phone.

-- The first day on which the next daily message may go. NULL unless its owner asked for it.
ALTER TABLE digest_phone ADD COLUMN daily_on TEXT;
