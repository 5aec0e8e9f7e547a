-- Stop all servers: older programs cannot read the task of a project whose resolution was overturned.
INSERT INTO wait_unfilled (county_id) SELECT id FROM county WHERE TRUE ON CONFLICT DO NOTHING;
