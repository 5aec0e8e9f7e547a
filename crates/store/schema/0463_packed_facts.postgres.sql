-- Stop all servers: an older one cannot read packed facts.

-- Where this is set, `facts` is empty (docs/formats/packed-facts.md).
ALTER TABLE attic_entry ADD COLUMN packed_facts BYTEA;
