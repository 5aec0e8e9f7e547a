-- Stop all servers: an older one cannot read a report, a match or a promise among a task's evidence, and would drop the task's stage from its facts.
ALTER TABLE task ADD COLUMN stage TEXT;
