-- Who dropped out of a panel after the draw, and who came instead, by their numbers: `12 31 2026-08-21,..`.
ALTER TABLE panel ADD COLUMN changes TEXT NOT NULL DEFAULT '';
