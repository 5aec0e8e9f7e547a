-- Conversations: statements, answers beside whose they are until the last day, and then sums (docs/states/conversation.md).

CREATE TABLE conversation (
    county_id UUID NOT NULL REFERENCES county (id),
    id UUID NOT NULL,
    matter_id UUID NOT NULL,
    place_id UUID NOT NULL,
    title TEXT NOT NULL,
    until_on TEXT NOT NULL,
    state TEXT NOT NULL,
    people BIGINT,
    result_digest TEXT,
    closed_on TEXT,
    created_at BIGINT NOT NULL,
    version BIGINT NOT NULL,
    PRIMARY KEY (county_id, id),
    FOREIGN KEY (county_id, matter_id) REFERENCES matter (county_id, id),
    FOREIGN KEY (county_id, place_id) REFERENCES place (county_id, id)
);
CREATE INDEX conversation_matter ON conversation (county_id, matter_id, id);
CREATE INDEX conversation_state ON conversation (county_id, state, until_on);

CREATE TABLE statement (
    county_id UUID NOT NULL REFERENCES county (id),
    conversation_id UUID NOT NULL,
    position BIGINT NOT NULL,
    text TEXT NOT NULL,
    state TEXT NOT NULL,
    fault TEXT,
    agree BIGINT,
    disagree BIGINT,
    pass BIGINT,
    -- Who wrote it, until the conversation is over: nobody adds more than three.
    writer_id UUID,
    PRIMARY KEY (county_id, conversation_id, position),
    FOREIGN KEY (county_id, conversation_id) REFERENCES conversation (county_id, id)
);

CREATE TABLE conversation_answer (
    county_id UUID NOT NULL REFERENCES county (id),
    conversation_id UUID NOT NULL,
    resident_id UUID NOT NULL,
    said TEXT NOT NULL,
    PRIMARY KEY (county_id, conversation_id, resident_id),
    FOREIGN KEY (county_id, conversation_id) REFERENCES conversation (county_id, id)
);

CREATE TABLE conversation_file (
    county_id UUID NOT NULL REFERENCES county (id),
    conversation_id UUID NOT NULL,
    result TEXT NOT NULL,
    picture TEXT NOT NULL,
    PRIMARY KEY (county_id, conversation_id),
    FOREIGN KEY (county_id, conversation_id) REFERENCES conversation (county_id, id)
);
