-- Stands in for Citus on plain PostgreSQL. It moves no row. It notes each table, and refuses the calls that Citus would refuse.
CREATE SCHEMA stand_in;
CREATE TABLE stand_in.pg_dist_partition (logicalrelid regclass PRIMARY KEY, partmethod "char", repmodel "char");

CREATE FUNCTION stand_in.take(t regclass, method "char", model "char") RETURNS void LANGUAGE plpgsql AS $$
BEGIN
    IF current_setting('citus.multi_shard_modify_mode', true) IS DISTINCT FROM 'sequential' THEN
        RAISE 'not sequential';
    END IF;
    IF EXISTS (SELECT 1 FROM pg_constraint WHERE contype = 'f' AND t IN (conrelid, confrelid)) THEN
        RAISE '% has a foreign key', t;
    END IF;
    INSERT INTO stand_in.pg_dist_partition VALUES (t, method, model);
END $$;

CREATE FUNCTION stand_in.create_distributed_table(t regclass, by_column text, colocate_with text) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
    IF colocate_with <> 'none' AND NOT EXISTS (SELECT 1 FROM stand_in.pg_dist_partition WHERE logicalrelid::text = colocate_with) THEN
        RAISE '% is not distributed', colocate_with;
    END IF;
    EXECUTE format('SELECT %I FROM %s LIMIT 0', by_column, t);
    PERFORM stand_in.take(t, 'h', 's');
END $$;

CREATE FUNCTION stand_in.create_reference_table(t regclass) RETURNS void LANGUAGE sql AS $$ SELECT stand_in.take(t, 'n', 't') $$;
CREATE FUNCTION stand_in.truncate_local_data_after_distributing_table(t regclass) RETURNS void LANGUAGE sql AS '';

CREATE FUNCTION stand_in.keys() RETURNS event_trigger LANGUAGE plpgsql AS $$
BEGIN
    IF current_query() LIKE '%FOREIGN KEY%' AND EXISTS (SELECT 1 FROM pg_constraint WHERE contype = 'f'
        AND (conrelid IN (SELECT logicalrelid FROM stand_in.pg_dist_partition)) <> (confrelid IN (SELECT logicalrelid FROM stand_in.pg_dist_partition)))
    THEN
        RAISE 'a key between a local and a distributed table';
    END IF;
END $$;
CREATE EVENT TRIGGER keys ON ddl_command_end WHEN TAG IN ('ALTER TABLE') EXECUTE FUNCTION stand_in.keys();

DO $$ BEGIN EXECUTE format('ALTER DATABASE %I SET search_path = public, stand_in', current_database()); END $$;
