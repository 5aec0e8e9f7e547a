-- Lists of a whole county show the first of few among many: each has a way that holds these alone, in the order in which they are shown.
CREATE INDEX matter_plan_moved ON matter (county_id, plan, moved_at, id) WHERE number IS NOT NULL;
CREATE INDEX meeting_to_come ON meeting (county_id, held_on, id) WHERE state IN ('convened', 'open');
