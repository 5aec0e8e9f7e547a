-- Stop all servers: an older one takes an extended vote for altered, and repeats an alert that the network still holds.

-- Set when a restore has extended it: its first last day, and the day since which answers may be lost.
ALTER TABLE poll ADD COLUMN planned_until TEXT;
ALTER TABLE poll ADD COLUMN lost_since TEXT;
ALTER TABLE conversation ADD COLUMN planned_until TEXT;
ALTER TABLE conversation ADD COLUMN lost_since TEXT;

-- The project, facility or matter on whose page a thing without a page of its own stands.
ALTER TABLE taken_back ADD COLUMN page_id UUID;
-- For the post 'organisation': the one on whose desk the row stands.
ALTER TABLE taken_back ADD COLUMN keeper_id UUID;
-- What is public again, as kinds with 16-bit tags.
ALTER TABLE taken_back ADD COLUMN public_parts TEXT NOT NULL DEFAULT '';

ALTER TABLE alert ADD COLUMN is_repeat BOOLEAN NOT NULL DEFAULT FALSE;
-- Whether a carrier took its message, which then counts towards that carrier's limit for the number.
ALTER TABLE alert ADD COLUMN is_accepted BOOLEAN NOT NULL DEFAULT FALSE;
CREATE INDEX alert_message ON alert (county_id, message_id) WHERE message_id IS NOT NULL;

-- When the newest message of each template that arrived was sent, to a quarter of an hour.
CREATE TABLE last_delivery (
    county_id UUID NOT NULL REFERENCES county (id),
    template TEXT NOT NULL,
    sent_at BIGINT NOT NULL,
    PRIMARY KEY (county_id, template)
);
