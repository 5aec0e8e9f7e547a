-- Stop all servers: older programs derive other pending tasks, and cannot read the notice of a corrected roll entry.
INSERT INTO wait_unfilled (county_id) SELECT id FROM county WHERE TRUE ON CONFLICT DO NOTHING;
