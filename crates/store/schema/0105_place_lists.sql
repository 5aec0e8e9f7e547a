-- Projects and resolutions are listed by place.
CREATE INDEX project_place ON project (county_id, place_id, id);
CREATE INDEX resolution_place ON resolution (county_id, place_id, resolved_on, id);
