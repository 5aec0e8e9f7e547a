-- Panels drawn by lot: who said yes, and the published lists (docs/states/panel.md).

CREATE TABLE panel (
    county_id UUID NOT NULL REFERENCES county (id),
    id UUID NOT NULL,
    matter_id UUID NOT NULL,
    place_id UUID NOT NULL,
    title TEXT NOT NULL,
    task TEXT NOT NULL,
    seats BIGINT NOT NULL,
    until_on TEXT NOT NULL,
    draw_on TEXT NOT NULL,
    draw_by TEXT NOT NULL,
    state TEXT NOT NULL,
    people BIGINT,
    book_digest TEXT,
    relaxed BOOLEAN,
    booked_on TEXT,
    ticket BIGINT,
    drawn_on TEXT,
    created_at BIGINT NOT NULL,
    version BIGINT NOT NULL,
    PRIMARY KEY (county_id, id),
    FOREIGN KEY (county_id, matter_id) REFERENCES matter (county_id, id),
    FOREIGN KEY (county_id, place_id) REFERENCES place (county_id, id)
);
CREATE INDEX panel_matter ON panel (county_id, matter_id, id);
CREATE INDEX panel_state ON panel (county_id, state, drawn_on);

CREATE TABLE panel_volunteer (
    county_id UUID NOT NULL REFERENCES county (id),
    panel_id UUID NOT NULL,
    resident_id UUID NOT NULL,
    number BIGINT,
    PRIMARY KEY (county_id, panel_id, resident_id),
    FOREIGN KEY (county_id, panel_id) REFERENCES panel (county_id, id),
    FOREIGN KEY (county_id, resident_id) REFERENCES resident (county_id, id)
);

-- What was published: quotas and people without names (CSV), and the numbered lists.
CREATE TABLE panel_file (
    county_id UUID NOT NULL REFERENCES county (id),
    panel_id UUID NOT NULL,
    categories TEXT NOT NULL,
    respondents TEXT NOT NULL,
    book TEXT NOT NULL,
    PRIMARY KEY (county_id, panel_id),
    FOREIGN KEY (county_id, panel_id) REFERENCES panel (county_id, id)
);
