-- An objection is about a posting or about a final account.

ALTER TABLE objection ALTER COLUMN posting_id DROP NOT NULL;
ALTER TABLE objection ADD COLUMN final_account_id UUID;
ALTER TABLE objection ADD CHECK ((posting_id IS NULL) <> (final_account_id IS NULL));
ALTER TABLE objection ADD FOREIGN KEY (county_id, final_account_id) REFERENCES final_account (county_id, id);
CREATE INDEX objection_account ON objection (county_id, final_account_id, id) WHERE final_account_id IS NOT NULL;
