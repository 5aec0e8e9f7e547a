-- Stop all servers: older programs cannot read an office's progress, and would not erase who follows a matter.
ALTER TABLE referral ADD COLUMN photo_id UUID;

CREATE TABLE matter_follower (
    county_id UUID NOT NULL REFERENCES county (id),
    account_id UUID NOT NULL,
    matter_id UUID NOT NULL,
    phone TEXT NOT NULL,
    -- The public state of the matter that the follower last heard of.
    told TEXT NOT NULL,
    next_on TEXT NOT NULL,
    PRIMARY KEY (county_id, account_id, matter_id),
    FOREIGN KEY (county_id, account_id) REFERENCES account (county_id, id)
);
CREATE INDEX matter_follower_due ON matter_follower (county_id, next_on);
CREATE INDEX matter_follower_phone ON matter_follower (county_id, phone);

CREATE INDEX point_need ON point (county_id, need_id) WHERE need_id IS NOT NULL;
