-- Stop all servers: older programs cannot read the new kinds of consent, notification and clearance.
-- A keyed digest of the sign-in that gave a household's online signature.
ALTER TABLE due ADD COLUMN signer TEXT;
