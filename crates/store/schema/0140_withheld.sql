-- Sums of a statement that fewer than ten people answered are not kept. Rows that the record speaks of are mended together with their
-- entries, after the last migration (crates/store/src/record/upgrade.rs).

UPDATE statement SET agree = NULL, disagree = NULL, pass = NULL WHERE agree + disagree + pass < 10;
