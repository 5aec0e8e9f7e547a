-- A helper's consent names its errand, and residents are told what was done in their name (docs/decisions/0135-errands.md).

-- Older consents name no errand. They stay as proof and allow nothing.
ALTER TABLE consent ADD COLUMN errand TEXT;
ALTER TABLE consent ADD COLUMN lasting BOOLEAN NOT NULL DEFAULT FALSE;

CREATE TABLE notification (
    county_id UUID NOT NULL REFERENCES county (id),
    id UUID NOT NULL,
    resident_id UUID NOT NULL,
    kind TEXT NOT NULL,
    staff_id UUID,
    done_on TEXT NOT NULL,
    -- The village in which a printed note still has to be delivered.
    print_place_id UUID,
    PRIMARY KEY (county_id, id),
    FOREIGN KEY (county_id, resident_id) REFERENCES resident (county_id, id)
);
CREATE INDEX notification_resident ON notification (county_id, resident_id, done_on);
CREATE INDEX notification_day ON notification (county_id, done_on);
CREATE INDEX notification_print ON notification (county_id, print_place_id) WHERE print_place_id IS NOT NULL;

-- The sign-in that gave a ballot or the answers of a conversation, until they are counted.
CREATE TABLE caster (
    county_id UUID NOT NULL REFERENCES county (id),
    subject_id UUID NOT NULL,
    voter_id UUID NOT NULL,
    resident_id UUID NOT NULL,
    mark BYTEA NOT NULL,
    way TEXT NOT NULL,
    phone_account_id UUID,
    PRIMARY KEY (county_id, subject_id, voter_id)
);
CREATE INDEX caster_resident ON caster (county_id, resident_id);
