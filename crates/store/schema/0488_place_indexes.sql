-- Only adds.
-- With these two, the places within any place are found by index, so a village's page can start from its own places.
CREATE INDEX place_township ON place (county_id, township_id);
CREATE INDEX place_root ON place (county_id, root_id);

CREATE INDEX matter_place_outcome ON matter (county_id, place_id, outcome, ended_on);
CREATE INDEX meeting_place ON meeting (county_id, place_id, state, held_on);
CREATE INDEX resolution_place ON resolution (county_id, place_id);
CREATE INDEX inspection_place ON inspection (county_id, place_id);
CREATE INDEX activity_place ON activity (county_id, place_id);
CREATE INDEX poll_place ON poll (county_id, place_id, state);
CREATE INDEX conversation_place ON conversation (county_id, place_id, state);
CREATE INDEX panel_place ON panel (county_id, place_id, state);
CREATE INDEX account_waiting_place ON account (county_id, place_id) WHERE state = 'waiting';
CREATE INDEX promise_township ON promise (county_id, township_id, shelf, shelf_on, id);
CREATE INDEX receipt_matter ON receipt (county_id, matter_id);
