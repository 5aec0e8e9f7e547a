-- Exact times beside an account or a phone matched what that person sent without a name (docs/decisions/0155-ids-and-times.md).
-- 28800000 is the offset of China from UTC: rounded days begin at its midnight.

DELETE FROM rate_limit;
DELETE FROM phone_code;

UPDATE session SET began_at = began_at - began_at % 3600000, noted_at = noted_at - noted_at % 3600000 WHERE lasting = 'short';
UPDATE session SET began_at = began_at - (began_at + 28800000) % 86400000, noted_at = noted_at - (noted_at + 28800000) % 86400000
WHERE lasting = 'long';

UPDATE form_key SET at = at - (at + 28800000) % 86400000;

-- Feeds and the API publish when a matter moved last.
UPDATE matter SET moved_at = moved_at - (moved_at + 28800000) % 86400000
WHERE (county_id, moved_at) IN (
    SELECT county_id, recorded_at FROM objection
    UNION SELECT county_id, recorded_at FROM inspection
    UNION SELECT county_id, recorded_at FROM contribution
);
