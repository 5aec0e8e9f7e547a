-- Stop all servers: an older one would change a report without its narrative, and `verify` would call that an alteration.
-- A report without this column keeps the layout in which it was published.
ALTER TABLE annual_report ADD COLUMN told TEXT;

-- The sentences and tables that the program wrote for a report, with a gap for each quote.
CREATE TABLE annual_report_wording (
    county_id UUID NOT NULL REFERENCES county (id),
    report_id UUID NOT NULL,
    wording TEXT NOT NULL,
    PRIMARY KEY (county_id, report_id),
    FOREIGN KEY (county_id, report_id) REFERENCES annual_report (county_id, id)
);

-- The report's copy of a typed text. It lies at its source's place, where a removal finds it.
CREATE TABLE annual_report_quote (
    county_id UUID NOT NULL REFERENCES county (id),
    report_id UUID NOT NULL,
    position BIGINT NOT NULL,
    place_id UUID NOT NULL,
    matter_id UUID,
    quote TEXT NOT NULL,
    PRIMARY KEY (county_id, report_id, position),
    FOREIGN KEY (county_id, report_id) REFERENCES annual_report (county_id, id),
    FOREIGN KEY (county_id, place_id) REFERENCES place (county_id, id)
);
CREATE INDEX annual_report_quote_place ON annual_report_quote (county_id, place_id);
CREATE INDEX annual_report_quote_matter ON annual_report_quote (county_id, matter_id);
