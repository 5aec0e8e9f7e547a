-- Only adds.

-- Anybody can raise needs, so a committee can have thousands. Lists of other tasks must not pass over them.
CREATE INDEX wait_village_no_needs ON wait (county_id, village_id, due_on, kind, noun_id)
    WHERE post IS NOT NULL AND (post <> 'committee' OR kind NOT IN ('need_sort', 'need_answer'));
CREATE INDEX wait_township_no_needs ON wait (county_id, township_id, due_on, kind, noun_id)
    WHERE post IS NOT NULL AND (post <> 'committee' OR kind NOT IN ('need_sort', 'need_answer'));
CREATE INDEX wait_county_no_needs ON wait (county_id, due_on, kind, noun_id)
    WHERE post IS NOT NULL AND (post <> 'committee' OR kind NOT IN ('need_sort', 'need_answer'));
