-- Stop all servers: older programs invite objections to the posting of a void resolution again.
DELETE FROM wait WHERE kind = 'posting_object' AND EXISTS (
    SELECT 1 FROM posting p JOIN resolution r ON r.county_id = p.county_id AND r.id = p.resolution_id
    WHERE p.county_id = wait.county_id AND p.id = wait.noun_id AND r.state = 'void'
);
