-- Stop all servers: an older program would write needs without counting them.

-- What was heard. A need counts unless it is withdrawn or private.
CREATE TABLE heard_count (
    county_id UUID NOT NULL REFERENCES county (id),
    year BIGINT NOT NULL,
    village_id UUID NOT NULL,
    door TEXT NOT NULL,
    -- The first category of the need's matter, or else the one that its words suggest.
    category TEXT NOT NULL,
    n BIGINT NOT NULL,
    PRIMARY KEY (county_id, year, village_id, door, category)
);
-- LTRIM finds the first comma, because the engines share no function for that.
INSERT INTO heard_count (county_id, year, village_id, door, category, n)
    SELECT n.county_id, CAST(SUBSTR(n.raised_on, 1, 4) AS BIGINT), n.village_id, n.door,
        COALESCE(NULLIF(SUBSTR(m.categories, 1, LENGTH(m.categories) - LENGTH(LTRIM(m.categories, 'abcdefghijklmnopqrstuvwxyz_'))), ''), n.category, 'other'),
        COUNT(*)
    FROM need n JOIN matter m ON m.county_id = n.county_id AND m.id = n.matter_id
    WHERE n.village_id IS NOT NULL AND n.state <> 'withdrawn' AND n.desk = 'village' AND COALESCE(n.sorting, '') NOT IN ('mediation', 'legal_channel')
    GROUP BY 1, 2, 3, 4, 5;

-- The answered and the withdrawn needs, without complaints.
CREATE TABLE need_count (
    county_id UUID NOT NULL REFERENCES county (id),
    -- A need counts at its own place, its village and its township.
    within_id UUID NOT NULL,
    state TEXT NOT NULL,
    -- Sent to mediation or to the legal channel.
    private BOOLEAN NOT NULL,
    n BIGINT NOT NULL,
    PRIMARY KEY (county_id, within_id, state, private)
);
INSERT INTO need_count (county_id, within_id, state, private, n)
    SELECT n.county_id, p.id, n.state, COALESCE(n.sorting, '') IN ('mediation', 'legal_channel'), COUNT(*)
    FROM need n JOIN place p ON p.county_id = n.county_id AND p.id IN (n.place_id, n.village_id, n.township_id)
    WHERE n.desk = 'village' AND n.state IN ('answered', 'withdrawn')
    GROUP BY 1, 2, 3, 4;

-- Only the count of what was heard read it.
DROP INDEX need_raised;
