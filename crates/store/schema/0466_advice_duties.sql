-- Stop all servers: older programs cannot read the tasks of advisers and drawn panels, or the new figures of a report.
INSERT INTO wait_unfilled (county_id) SELECT id FROM county WHERE TRUE ON CONFLICT DO NOTHING;
