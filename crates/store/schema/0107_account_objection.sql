-- Until when one may object to a final account. Those that hang already take objections as long as they hang.
ALTER TABLE final_account ADD COLUMN objections_until_on TEXT;
ALTER TABLE final_account ADD COLUMN objection_rule TEXT;
