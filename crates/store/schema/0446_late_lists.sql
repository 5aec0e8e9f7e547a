-- Only adds.

-- A new need enters none of these. The columns after the id let a list pass over an entry without reading its row.
CREATE INDEX need_ended_village ON need (county_id, village_id, state, id, sorting) WHERE state NOT IN ('raised', 'sorted', 'merged');
CREATE INDEX need_ended_township ON need (county_id, township_id, state, id, sorting) WHERE state NOT IN ('raised', 'sorted', 'merged');
CREATE INDEX matter_unclosed ON matter (county_id, moved_at, id, township_id, plan, categories) WHERE plan NOT IN ('raised', 'closed');
CREATE INDEX matter_staged ON matter (county_id, moved_at, id, township_id, build, manage, evaluate, share, categories)
    WHERE build IN ('open', 'done') OR manage IN ('open', 'done') OR evaluate IN ('open', 'done') OR share IN ('open', 'done');
