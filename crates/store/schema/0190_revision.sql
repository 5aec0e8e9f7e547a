-- The history of corrected public texts and photos.

CREATE TABLE revision (
    county_id UUID NOT NULL REFERENCES county (id),
    id UUID NOT NULL,
    place_id UUID NOT NULL,
    matter_id UUID,
    page_id UUID NOT NULL,
    noun TEXT NOT NULL,
    noun_id UUID NOT NULL,
    field TEXT,
    kind TEXT NOT NULL,
    before_text TEXT,
    after_text TEXT,
    reason TEXT,
    revised_on TEXT NOT NULL,
    post TEXT,
    PRIMARY KEY (county_id, id),
    FOREIGN KEY (county_id, place_id) REFERENCES place (county_id, id),
    FOREIGN KEY (county_id, matter_id) REFERENCES matter (county_id, id)
);
CREATE INDEX revision_place ON revision (county_id, place_id);
CREATE INDEX revision_matter ON revision (county_id, matter_id, id);
CREATE INDEX revision_page ON revision (county_id, page_id, id);
CREATE INDEX revision_noun ON revision (county_id, noun_id, id);
