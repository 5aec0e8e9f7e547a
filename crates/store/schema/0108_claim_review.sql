-- Where a scheme asks for two offices, the township looks at a claim before the county decides.
ALTER TABLE claim ADD COLUMN township_first BOOLEAN NOT NULL DEFAULT FALSE;
ALTER TABLE claim ADD COLUMN reviewed_by UUID;
ALTER TABLE claim ADD COLUMN reviewed_on TEXT;
ALTER TABLE claim ADD COLUMN review TEXT;
