-- Only adds.

-- What a village talks about or works at, for its first page. A new need does not enter it.
CREATE INDEX matter_current ON matter (county_id, village_id, moved_at, id)
    WHERE plan NOT IN ('raised', 'closed') OR 'open' IN (build, manage, evaluate, share);
