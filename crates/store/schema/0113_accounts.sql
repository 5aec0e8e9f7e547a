-- From which day on the accounts lay open before a meeting of a collective's members, and the rule that asks for it.
ALTER TABLE convocation ADD COLUMN accounts_on TEXT;
ALTER TABLE convocation ADD COLUMN accounts_rule TEXT;
