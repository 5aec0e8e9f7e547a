-- The public telephone number of a village's office.
ALTER TABLE place ADD COLUMN phone TEXT;
