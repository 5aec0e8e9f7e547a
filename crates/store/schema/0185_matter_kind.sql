-- The kind of a matter selects the conditions of its stages. Existing matters keep the conditions of works.
ALTER TABLE matter ADD COLUMN kind TEXT NOT NULL DEFAULT 'works';
