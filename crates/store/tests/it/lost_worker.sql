-- Mocks a Citus coordinator with two workers. The one that holds :county does not answer.
CREATE VIEW pg_dist_partition AS SELECT oid::regclass AS logicalrelid, 'h' AS partmethod, 's' AS repmodel FROM pg_class WHERE relkind = 'r';
CREATE VIEW pg_dist_placement (shardid, groupid) AS VALUES (1, 1), (2, 2);
CREATE VIEW pg_dist_node (groupid, nodename, nodeport, hasmetadata, metadatasynced, isactive, noderole) AS
    VALUES (1, 'lost.invalid', 1, FALSE, FALSE, TRUE, 'primary'), (2, 'hidden.invalid', 2, FALSE, FALSE, TRUE, 'primary');
CREATE FUNCTION get_shard_id_for_distribution_column(regclass, uuid) RETURNS int RETURN CASE $2 WHEN ':county' THEN 1 ELSE 2 END;
CREATE FUNCTION master_run_on_worker(text[], int[], text[], bool, OUT success bool, OUT result text) LANGUAGE sql AS 'SELECT $2[1] = 2, $1[1]';
