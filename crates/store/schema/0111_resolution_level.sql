-- A resolution stands under its township and its village, like a posting: the list of a county does not look into every place.
ALTER TABLE resolution ADD COLUMN township_id UUID;
ALTER TABLE resolution ADD COLUMN village_id UUID;
UPDATE resolution SET
    township_id = (SELECT p.township_id FROM place p WHERE p.county_id = resolution.county_id AND p.id = resolution.place_id),
    village_id = (SELECT p.village_id FROM place p WHERE p.county_id = resolution.county_id AND p.id = resolution.place_id);
CREATE INDEX resolution_day ON resolution (county_id, resolved_on, id);
CREATE INDEX resolution_village ON resolution (county_id, village_id, resolved_on, id);
DROP INDEX resolution_place;
