-- Stop all servers: the programs before this one refuse every migration that they do not know.

-- TRUE lets a program that does not know the migration go on using the database.
ALTER TABLE schema_version ADD COLUMN only_adds BOOLEAN;
