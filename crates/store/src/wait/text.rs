//! The SQL that reads pending tasks from the `wait` table. It is concatenated at compile time from shared fragments, so
//! that each condition is written once. `$2` is always today.

/// SQL condition: the pending task `w` is shown today. A matter's own next step is shown only while no other entity has
/// a task that moves the matter forward.
macro_rules! current {
    () => {
        " w.county_id = $1 AND w.from_on <= $2 AND w.until_on >= $2 AND (w.bearing <> 'idle' OR (
            NOT EXISTS (SELECT 1 FROM wait o WHERE o.county_id = $1 AND o.matter_id = w.matter_id AND o.bearing = 'carries')
            AND NOT EXISTS (SELECT 1 FROM meeting_matter h WHERE h.county_id = $1 AND h.matter_id = w.matter_id
                AND EXISTS (SELECT 1 FROM wait o WHERE o.county_id = $1 AND o.noun_id = h.meeting_id)))) "
    };
}

/// SQL condition: the task `w` may be shown publicly as overdue. For a committee's task, the village must have a
/// committee member with an account.
///
/// For disclosures and needs, which arise without staff action, that account must have existed by the deadline. For
/// other tasks the account's age does not matter, because staff may enter a past deadline.
macro_rules! staffed {
    () => {
        " (w.post <> 'committee' OR EXISTS (SELECT 1 FROM standing s JOIN account a ON a.county_id = $1 AND a.id = s.account_id
            WHERE s.county_id = $1 AND s.place_id = w.village_id AND s.post = 'committee'
                AND (w.noun NOT IN ('disclosure', 'need') OR (s.from_day <= w.due_on AND a.created_on <= w.due_on)))) "
    };
}

/// Builds the SELECT of the `ListedPendingTask` columns for the pending tasks that `$rows` returns. `$more` holds the extra
/// columns, starting with `took_part`.
macro_rules! listed {
    ($more:expr, $rows:expr, $end:expr) => {
        concat!(
            "SELECT w.noun_id, w.kind, w.audience,
                CASE WHEN w.kind = 'promise_keep' AND w.whom_id IS NOT NULL THEN (SELECT p.post FROM promise p WHERE p.county_id = $1 AND p.id = w.noun_id)
                    ELSE w.post END, w.page_id, NULLIF(w.due_on, '9999-12-31'), w.since_on, w.title,
                (SELECT j.ground FROM project j WHERE j.county_id = $1 AND j.id = w.page_id AND j.title = w.title), w.about, w.amount_fen,
                w.urgent, w.barred_id,
                CASE WHEN w.noun IN ('need', 'inspection', 'survey') THEN (SELECT g.name FROM organisation g WHERE g.county_id = $1 AND g.id = w.whom_id
                         AND g.state <> 'dissolved')
                     WHEN w.kind = 'promise_keep' THEN (SELECT p.who_acts FROM promise p WHERE p.county_id = $1 AND p.id = w.noun_id)
                    WHEN w.kind = 'doorstep_do' THEN (SELECT p.doer FROM doorstep p WHERE p.county_id = $1 AND p.id = w.noun_id)
                    WHEN w.kind = 'point_settle' THEN (SELECT p.taken_by FROM point p WHERE p.county_id = $1 AND p.id = w.noun_id)
                    WHEN w.kind IN ('matter_build', 'project_begin', 'project_finish', 'milestone_reach') THEN (SELECT p.who_acts FROM promise p
                        WHERE p.county_id = $1 AND p.matter_id = w.matter_id AND p.source = 'resolution' AND p.ended_on IS NULL ORDER BY p.id DESC LIMIT 1) END,
                v.number, v.title, v.ground, COALESCE(v.is_small, FALSE), v.phase, v.caveat, v.open_stage,
                l.name, l.code, l.id, l.village_id, l.township_id, l.root_id, ",
            $more, " FROM (", $rows, ") w
                LEFT JOIN place l ON l.county_id = $1 AND l.id = w.origin_id
                LEFT JOIN matter m ON m.county_id = $1 AND m.id = w.matter_id
                LEFT JOIN matter v ON v.county_id = $1 AND v.id = COALESCE(m.merged_into, m.id) ",
            $end
        )
    };
}

/// SQL condition: a roster shift has a vacancy or is offered for takeover, or `$reader` is signed up for it.
macro_rules! has_room {
    ($reader:literal) => {
        concat!(
            " AND (w.kind <> 'roster_turn' OR (SELECT t.people FROM roster_slot t WHERE t.county_id = $1 AND t.id = w.noun_id) >
                (SELECT COUNT(*) FROM sign_up u WHERE u.county_id = $1 AND u.slot_id = w.noun_id AND NOT u.offered
                    AND u.resident_id IS DISTINCT FROM ", $reader, ")) "
        )
    };
}

/// Selects the pending tasks for a home page. `$3` is the place, `$4` the resident or NULL.
///
/// The hamlets are found through `here`. With `$3` in its place, PostgreSQL plans anew each time, at ten times the cost of the run.
pub(super) const HOME_PAGE_TASKS_SQL: &str = concat!(
    "WITH reader AS (
        SELECT r.id AS id FROM resident r WHERE r.county_id = $1 AND r.id = $4
        UNION ALL SELECT s.household_id FROM membership s WHERE s.county_id = $1 AND s.resident_id = $4 AND s.household_id IS NOT NULL
            AND s.from_day <= $2 AND COALESCE(s.until_day, $2) >= $2
    ), here AS (SELECT id, village_id, township_id, root_id FROM place WHERE county_id = $1 AND id = $3) ",
    listed!(
        "CASE w.kind
            WHEN 'poll_vote' THEN EXISTS (SELECT 1 FROM poll_ballot x WHERE x.county_id = $1 AND x.poll_id = w.noun_id
                AND x.voter_id IN (SELECT id FROM reader))
            WHEN 'survey_answer' THEN EXISTS (SELECT 1 FROM survey_part x WHERE x.county_id = $1 AND x.survey_id = w.noun_id
                AND x.taker_id IN (SELECT id FROM reader))
            WHEN 'questionnaire_answer' THEN EXISTS (SELECT 1 FROM survey_part x WHERE x.county_id = $1 AND x.survey_id = w.noun_id
                AND x.taker_id IN (SELECT id FROM reader))
            WHEN 'conversation_join' THEN EXISTS (SELECT 1 FROM conversation_answer x WHERE x.county_id = $1 AND x.conversation_id = w.noun_id
                AND x.resident_id = $4)
            WHEN 'panel_join' THEN EXISTS (SELECT 1 FROM panel_volunteer x WHERE x.county_id = $1 AND x.panel_id = w.noun_id AND x.resident_id = $4)
            WHEN 'roster_turn' THEN EXISTS (SELECT 1 FROM sign_up x WHERE x.county_id = $1 AND x.slot_id = w.noun_id AND x.resident_id = $4)
            ELSE FALSE END",
        concat!(
            "SELECT * FROM (SELECT w.* FROM wait w WHERE", current!(), has_room!("$4"), "AND w.whom_id IN (
                    SELECT id FROM reader UNION ALL SELECT id FROM here UNION ALL SELECT village_id FROM here
                    UNION ALL SELECT township_id FROM here UNION ALL SELECT root_id FROM here
                    UNION ALL SELECT p.id FROM place p WHERE p.county_id = $1 AND p.village_id = (SELECT id FROM here))
                ORDER BY w.kind = 'roster_turn', w.due_on, w.noun_id LIMIT 60) chances
            UNION ALL SELECT * FROM (SELECT w.* FROM wait w WHERE", current!(), "AND w.post IS NOT NULL AND w.audience = 'public'
                    AND w.village_id = (SELECT village_id FROM here) AND w.due_on < '9999-12-31'
                    AND ($3 IN (w.place_id, w.village_id) OR w.place_id = w.village_id) AND (w.due_on >= $2 OR", staffed!(), ")
                ORDER BY w.due_on, w.kind, w.noun_id LIMIT 30) duties"
        ),
        "WHERE (w.audience <> 'public' OR w.matter_id IS NULL OR v.number IS NOT NULL)
            AND (w.kind NOT IN ('survey_answer', 'questionnaire_answer') OR NOT EXISTS (SELECT 1 FROM reader r CROSS JOIN survey_household x
                WHERE x.county_id = $1 AND x.household_id = r.id AND x.survey_id = w.noun_id AND NOT x.asked))
         ORDER BY w.due_on, w.kind, w.noun_id"
    )
);

/// Whether `HOME_PAGE_TASKS_SQL` can set `took_part` for a task of this kind.
pub const fn tracks_participation(kind: civic::wait::PendingTaskKind) -> bool {
    use civic::wait::PendingTaskKind as K;
    matches!(
        kind,
        K::PollVote | K::SurveyAnswer | K::QuestionnaireAnswer | K::ConversationJoin | K::PanelJoin | K::RosterTurn
    )
}

/// Selects the duties of the thing `$3`, and those of the matter `$4` that are done on the thing's pages.
pub(super) const THING_TASKS_SQL: &str = listed!(
    "FALSE",
    concat!(
        "SELECT w.* FROM wait w WHERE",
        current!(),
        "AND w.post IS NOT NULL AND w.noun_id IN (
            SELECT o.noun_id FROM wait o WHERE o.county_id = $1 AND o.noun_id = $3
            UNION ALL SELECT o.noun_id FROM wait o WHERE o.county_id = $1 AND o.matter_id = $4 AND o.page_id = $3)"
    ),
    "ORDER BY w.due_on, w.kind, w.noun_id LIMIT 100"
);

/// Selects the public pending tasks of the matter `$3`. A meeting's tasks are filed under its first matter, so its
/// other matters find them through `meeting_matter`.
pub(super) const MATTER_TASKS_SQL: &str = concat!(
    "WITH family AS (
        SELECT id FROM matter WHERE county_id = $1 AND id = $3 UNION ALL SELECT id FROM matter WHERE county_id = $1 AND merged_into = $3
    ) ",
    listed!(
        "FALSE",
        concat!(
            "SELECT w.* FROM wait w WHERE", current!(), has_room!("NULL"), "AND w.audience = 'public' AND w.noun_id IN (
                SELECT o.noun_id FROM wait o WHERE o.county_id = $1 AND o.matter_id IN (SELECT id FROM family)
                UNION ALL SELECT h.meeting_id FROM meeting_matter h WHERE h.county_id = $1 AND h.matter_id IN (SELECT id FROM family))"
        ),
        "ORDER BY w.due_on, w.kind, w.noun_id LIMIT 100"
    )
);

/// Condition: the responsibility `r` belongs to the organisation `$3` today.
macro_rules! its_line {
    () => {
        " r.county_id = $1 AND r.organisation_id = $3 AND r.from_day <= $2 AND COALESCE(r.until_day, $2) >= $2 "
    };
}

/// The work list of the organisation `$3` for its account `$4`: `$8` rows after the cursor `$5..$7`. Urgent rows sort
/// first.
pub(super) const ORGANISATION_TASKS_SQL: &str = concat!(
    "WITH own AS (
        SELECT x.noun_id AS noun_id, x.nth AS nth FROM wait x WHERE x.county_id = $1 AND x.whom_id IN ($3, $4)
        UNION SELECT x.noun_id, x.nth FROM task_organisation k CROSS JOIN task t CROSS JOIN promise p CROSS JOIN wait x
            WHERE k.county_id = $1 AND k.organisation_id = $3 AND t.county_id = $1 AND t.id = k.task_id AND t.owner_id = $3
                AND p.county_id = $1 AND p.source_id = t.id AND x.county_id = $1 AND x.noun_id = p.id
        UNION SELECT x.noun_id, x.nth FROM responsibility r CROSS JOIN wait x WHERE", its_line!(), "AND x.county_id = $1 AND x.matter_id = r.matter_id
            AND x.audience = 'public' AND ((r.subject = 'matter' AND r.role = 'lead' AND x.kind = 'promise_keep')
                OR (r.role IN ('lead', 'do') AND x.page_id = r.about_id AND x.kind IN ('project_begin', 'project_finish', 'defect_mend')))
        UNION SELECT x.noun_id, x.nth FROM responsibility r CROSS JOIN milestone s CROSS JOIN wait x WHERE", its_line!(), "
            AND s.county_id = $1 AND s.project_id = r.about_id AND x.county_id = $1 AND x.noun_id = s.id
            AND ((r.role = 'check' AND x.kind = 'milestone_check') OR (r.role IN ('lead', 'do') AND x.kind = 'milestone_reach'))
        UNION SELECT x.noun_id, x.nth FROM responsibility r CROSS JOIN inspection_plan s CROSS JOIN wait x WHERE", its_line!(), "
            AND r.role IN ('lead', 'do') AND s.county_id = $1 AND s.facility_id = r.about_id AND x.county_id = $1 AND x.noun_id = s.id
        UNION SELECT x.noun_id, x.nth FROM responsibility r CROSS JOIN work_order s CROSS JOIN wait x WHERE", its_line!(), "
            AND r.role IN ('lead', 'do') AND s.county_id = $1 AND s.facility_id = r.about_id AND s.ended_on IS NULL
            AND x.county_id = $1 AND x.noun_id = s.id
    ) ",
    listed!(
        "FALSE",
        concat!(
            "SELECT w.* FROM own CROSS JOIN wait w WHERE", current!(), "AND w.noun_id = own.noun_id AND w.nth = own.nth AND w.post IS NOT NULL
                AND (NOT w.urgent, w.due_on, w.noun_id) > ($5, $6, $7) ORDER BY NOT w.urgent, w.due_on, w.noun_id LIMIT $8"
        ),
        "ORDER BY NOT w.urgent, w.due_on, w.noun_id"
    )
);

/// SQL condition: the account `$5` may see the task `w`. `$6` says whether the account is on the committee. Complaints
/// use the same access check as the register in `intake::complaint`.
macro_rules! may_know {
    () => {
        " CASE WHEN w.audience IN ('public', 'staff') THEN TRUE WHEN w.audience = 'committee' THEN $6
        WHEN w.kind = 'complaint_answer' THEN EXISTS (SELECT 1 FROM place g WHERE g.county_id = $1 AND g.id = w.origin_id
            AND EXISTS (SELECT 1 FROM standing s WHERE s.county_id = $1 AND s.account_id = $5 AND s.post = w.post
                AND s.from_day <= $2 AND COALESCE(s.until_day, $2) >= $2 AND s.place_id IN (g.id, g.township_id, g.root_id))
            AND NOT EXISTS (SELECT 1 FROM standing s JOIN place p ON p.county_id = s.county_id AND p.id = s.place_id
                WHERE s.county_id = $1 AND s.account_id = $5 AND (p.village_id = g.id OR p.id = g.township_id OR p.code = SUBSTR(g.code, 1, 9) || '000')
                AND (s.post IN ('committee', 'supervision', 'facilitator') OR (s.post = 'township' AND w.post = 'county'))))
        WHEN w.kind = 'text_clear' THEN w.barred_id <> $5 AND EXISTS (SELECT 1 FROM standing s WHERE s.county_id = $1 AND s.account_id = $5
            AND s.from_day <= $2 AND COALESCE(s.until_day, $2) >= $2
            AND (s.post = 'county' OR (s.post IN ('township', w.post) AND s.place_id IN (w.origin_id, w.township_id))))
        WHEN w.kind = 'removal_decide' THEN
            NOT EXISTS (SELECT 1 FROM removal_recusal x WHERE x.county_id = $1 AND x.removal_id = w.noun_id AND x.account_id = $5)
            AND EXISTS (SELECT 1 FROM standing s WHERE s.county_id = $1 AND s.account_id = $5
                AND s.from_day <= $2 AND COALESCE(s.until_day, $2) >= $2 AND s.post IN ('township', 'county')
                AND (s.place_id = (SELECT r.office_id FROM removal r WHERE r.county_id = $1 AND r.id = w.noun_id)
                    OR (s.post = 'county' AND w.due_on < $2)))
        WHEN w.whom_id IS NULL AND w.kind IN ('activity_attend', 'task_join', 'survey_collect', 'selection_enter', 'survey_words', 'report_publish') THEN
            EXISTS (SELECT 1 FROM standing s JOIN place p ON p.county_id = s.county_id AND p.id = s.place_id
                WHERE s.county_id = $1 AND s.account_id = $5 AND s.post = w.post AND s.from_day <= $2 AND COALESCE(s.until_day, $2) >= $2
                AND (s.post = 'county' OR w.origin_id IN (p.id, p.village_id)))
        ELSE w.whom_id = $5 END "
    };
}

/// The FROM and WHERE clauses of a work list. `lifecycle::work` binds and names the parameters.
///
/// The filters are wrapped in one CASE. Otherwise PostgreSQL would multiply their selectivities, expect one row, and
/// sort everything instead of scanning the index.
macro_rules! duties {
    ($scope:expr) => {
        concat!(
            " FROM wait w WHERE ", $scope, " AND", current!(), "AND w.due_on >= $7 AND w.due_on <= $8
            AND CASE WHEN COALESCE($4, w.place_id) IN (w.place_id, w.village_id, w.township_id) AND (w.due_on <= $9 OR w.due_on = '9999-12-31' OR w.urgent)
            AND (CAST($10 AS TEXT) = ',,' OR REPLACE($10, ',' || w.kind || ',', '') <> $10) AND", may_know!(), "
            AND (CAST($11 AS TEXT) = '' OR REPLACE(w.title, $11, '') <> w.title OR REPLACE(w.title, $12, '') <> w.title
                OR EXISTS (SELECT 1 FROM matter a JOIN matter b ON b.county_id = $1 AND b.id = COALESCE(a.merged_into, a.id)
                    WHERE a.county_id = $1 AND a.id = w.matter_id AND (REPLACE(b.title, $11, '') <> b.title
                        OR REPLACE(b.title, $12, '') <> b.title OR REPLACE(b.number, $12, '') <> b.number)))
            AND (CAST($13 AS TEXT) = '' OR $13 = CASE WHEN w.barred_id = $5 OR (w.noun = 'survey' AND w.whom_id <> $5
                AND NOT EXISTS (SELECT 1 FROM organisation g WHERE g.county_id = $1 AND g.id = w.whom_id AND g.state = 'dissolved')) THEN 'others'
                WHEN w.whom_id = $5 OR REPLACE($14, w.post, '') <> $14 THEN 'mine'
                WHEN w.post IN ('committee', 'supervision') AND REPLACE($15, ',' || w.kind || ',', '') <> $15 THEN 'mine' ELSE 'others' END)
            THEN TRUE ELSE FALSE END "
        )
    };
}

/// Builds the SELECT for one page of a work list. A need's original text is joined here, because the `wait` table must
/// not copy it.
macro_rules! page {
    ($($rows:expr),*) => {
        listed!(
            "FALSE, w.group_key, (SELECT b.name FROM place b WHERE b.county_id = $1 AND b.id = l.village_id AND b.id <> l.id),
            (SELECT g.name FROM organisation g WHERE g.county_id = $1 AND g.id = w.whom_id),
            CASE WHEN w.kind IN ('need_sort', 'need_answer') THEN (SELECT n.what FROM need n WHERE n.county_id = $1 AND n.id = w.noun_id) END",
            concat!($($rows),*),
            "ORDER BY w.group_key, w.due_on, w.kind, w.noun_id"
        )
    };
}

/// The statements of a work list for one index. A single statement for all place levels could not scan an index in
/// order.
pub(crate) struct TaskListSql {
    /// The statement for a list sorted by due day. Scans the index from the cursor `$16..$18` and stops after `$19`
    /// rows.
    pub(crate) by_day: &'static str,
    /// The statement for a list grouped by place or kind, as `$20` says. Starts at the group `$21`.
    pub(crate) by_group: &'static str,
    /// Counts up to `$16` rows, and among them those overdue, due today, and due soon (by `$17`).
    pub(crate) count: &'static str,
}

macro_rules! scope {
    ($scope:expr) => {
        TaskListSql {
            by_day: page!(
                "SELECT w.*, CAST('' AS TEXT) AS group_key", duties!($scope),
                "AND (w.due_on > $16 OR (w.kind, w.noun_id) > ($17, $18)) ORDER BY w.due_on, w.kind, w.noun_id LIMIT $19"
            ),
            by_group: page!(
                "SELECT * FROM (SELECT w.*, CASE WHEN CAST($20 AS TEXT) = 'kind' THEN w.kind
                    ELSE (SELECT p.code FROM place p WHERE p.county_id = $1 AND p.id = w.origin_id) END AS group_key", duties!($scope),
                ") w WHERE (w.group_key, w.due_on, w.kind, w.noun_id) > ($21, $16, $17, $18) ORDER BY w.group_key, w.due_on, w.kind, w.noun_id LIMIT $19"
            ),
            count: concat!(
                "SELECT COUNT(*), COUNT(CASE WHEN w.due_on < $2 THEN 1 END), COUNT(CASE WHEN w.due_on = $2 THEN 1 END),
                    COUNT(CASE WHEN w.due_on <= $17 OR w.due_on = '9999-12-31' OR w.urgent THEN 1 END)
                FROM (SELECT w.due_on, w.urgent", duties!($scope), "ORDER BY w.due_on LIMIT $16) w"
            ),
        }
    };
}

/// Each level of place has a second index, which leaves out the needs that committees must sort or answer.
pub(crate) struct PlaceTaskListSql {
    pub(crate) all: TaskListSql,
    pub(crate) without_needs: TaskListSql,
}

macro_rules! place_scope {
    ($scope:literal) => {
        PlaceTaskListSql {
            all: scope!($scope),
            without_needs: scope!(concat!(
                $scope,
                " AND (w.post <> 'committee' OR w.kind NOT IN ('need_sort', 'need_answer'))"
            )),
        }
    };
}

/// The work list of a whole county. `$3` must be bound to TRUE.
pub(crate) const COUNTY_TASK_LIST_SQL: PlaceTaskListSql = place_scope!("$3 AND w.post IS NOT NULL");
pub(crate) const TOWNSHIP_TASK_LIST_SQL: PlaceTaskListSql = place_scope!("w.township_id = $3 AND w.post IS NOT NULL");
pub(crate) const VILLAGE_TASK_LIST_SQL: PlaceTaskListSql = place_scope!("w.village_id = $3 AND w.post IS NOT NULL");
/// The SQL for the urgent tasks in a committee's own work list. `NON_URGENT_TASK_LIST_SQL` selects the rest.
pub(crate) const URGENT_TASK_LIST_SQL: TaskListSql = scope!("w.village_id = $3 AND w.urgent = TRUE");
pub(crate) const NON_URGENT_TASK_LIST_SQL: PlaceTaskListSql =
    place_scope!("w.village_id = $3 AND w.post IS NOT NULL AND NOT w.urgent");
/// The work list of a township or county office itself, without the many tasks of its villages.
pub(crate) const OFFICE_TASK_LIST_SQL: TaskListSql = scope!("w.post = $3 AND w.post <> 'committee'");

/// Counts pending tasks for the overview page. Columns: village, township, whether the need is not public, number of
/// tasks, number of overdue tasks.
pub(super) const PENDING_TASK_COUNTS_SQL: &str = concat!(
    "SELECT w.village_id, w.township_id, w.noun IN ('need', 'answer') AND COALESCE(v.number, m.number) IS NULL,
        COUNT(*), COUNT(CASE WHEN w.due_on < $2 AND", staffed!(), "THEN 1 END)
    FROM wait w LEFT JOIN matter m ON m.county_id = $1 AND m.id = w.matter_id LEFT JOIN matter v ON v.county_id = $1 AND v.id = m.merged_into
    WHERE", current!(), "AND w.post IS NOT NULL AND w.audience IN ('public', 'staff') AND w.kind <> 'step_in' GROUP BY 1, 2, 3 LIMIT 100000"
);

/// The FROM and WHERE clauses for today's duties in the county, township or village `$3`. `m` is the duty's matter, and `v` the
/// one into which that was merged.
macro_rules! duties_within {
    ($narrow:literal) => {
        concat!(
            " FROM wait w LEFT JOIN matter m ON m.county_id = $1 AND m.id = w.matter_id LEFT JOIN matter v ON v.county_id = $1 AND v.id = m.merged_into
            WHERE", current!(), "AND w.post IS NOT NULL AND w.audience IN ('public', 'staff') AND w.kind <> 'step_in'
                AND ($3 IN (w.village_id, w.township_id) OR EXISTS (SELECT 1 FROM place c WHERE c.county_id = $1 AND c.id = $3 AND c.parent_id IS NULL)) ",
            $narrow
        )
    };
}

/// SQL condition: the duty `w` is to decide on a claim. The board shows it before it is late.
macro_rules! decides_claim {
    () => {
        " w.kind IN ('claim_decide', 'claim_review', 'claim_approve') "
    };
}

/// The token of the measure that counts the duty `w` as a delay, or NULL. A late duty without a matter, such as a disclosure, is left
/// out: its list would be a list of places. `Measure::LatePromises` counts the promises.
macro_rules! delay_measure {
    () => {
        concat!(
            " CASE WHEN", decides_claim!(), "AND w.audience = 'public' THEN 'waiting_claims'
                WHEN w.due_on >= $2 OR NOT", staffed!(), "THEN NULL
                WHEN w.noun IN ('need', 'answer') AND COALESCE(v.number, m.number) IS NULL THEN 'late_private_duties'
                WHEN w.audience <> 'public' OR (w.matter_id IS NOT NULL AND COALESCE(v.number, m.number) IS NULL) THEN NULL
                WHEN w.kind = 'promise_keep' OR (w.kind IN ('point_settle', 'doorstep_do') AND EXISTS (
                    SELECT 1 FROM promise q WHERE q.county_id = $1 AND q.source_id = w.noun_id AND q.state = 'open')) THEN NULL
                WHEN w.kind = 'need_answer' THEN 'overdue_answers'
                WHEN w.matter_id IS NOT NULL THEN 'overdue_steps' END "
        )
    };
}

/// The FROM and WHERE clauses for the duties that may be delays. The index alone decides this part.
macro_rules! delays {
    ($narrow:literal) => {
        concat!(duties_within!($narrow), "AND (w.due_on < $2 OR", decides_claim!(), ") AND", delay_measure!())
    };
}

pub(super) struct DelaySql {
    pub counts: &'static str,
    /// Selects the delays of the measure `$4`.
    pub list: &'static str,
    /// Selects the public matters with a duty that may be shown as overdue.
    pub late_matters: &'static str,
}

/// `$narrow` repeats the place in a form that an index can serve.
macro_rules! delay_statements {
    ($narrow:literal) => {
        DelaySql {
            counts: concat!(
                "SELECT w.village_id, w.township_id, ", delay_measure!(), ", COUNT(*), MIN(NULLIF(w.due_on, '9999-12-31'))",
                delays!($narrow), "IS NOT NULL GROUP BY 1, 2, 3 LIMIT 100000"
            ),
            list: listed!("FALSE", concat!("SELECT w.*", delays!($narrow), "= CAST($4 AS TEXT)"), "ORDER BY w.due_on, w.kind, w.noun_id LIMIT 100000"),
            late_matters: concat!(
                "SELECT t.village_id, t.township_id, t.phase, t.caveat, t.open_stage,
                    t.number, t.title, l.name, k.due_on
                FROM (SELECT COALESCE(v.id, m.id) AS id, MIN(w.due_on) AS due_on", duties_within!($narrow),
                    "AND w.audience = 'public' AND w.due_on < $2 AND", staffed!(), "GROUP BY 1) k CROSS JOIN matter t CROSS JOIN place l
                WHERE t.county_id = $1 AND t.id = k.id AND t.number IS NOT NULL AND l.county_id = $1 AND l.id = t.place_id
                    AND $3 IN (l.village_id, l.township_id, l.root_id)
                ORDER BY k.due_on, t.number LIMIT 100000"
            ),
        }
    };
}

pub(super) const WIDE_DELAY_SQL: DelaySql = delay_statements!("");
pub(super) const VILLAGE_DELAY_SQL: DelaySql = delay_statements!("AND w.village_id = $3 ");

/// Every statement of this file, for the tests that prepare and explain them.
#[doc(hidden)]
pub fn list_all_sql_statements() -> Vec<&'static str> {
    let lists = [COUNTY_TASK_LIST_SQL, TOWNSHIP_TASK_LIST_SQL, VILLAGE_TASK_LIST_SQL, NON_URGENT_TASK_LIST_SQL]
        .into_iter()
        .flat_map(|place| [place.all, place.without_needs])
        .chain([URGENT_TASK_LIST_SQL, OFFICE_TASK_LIST_SQL])
        .flat_map(|scope| [scope.by_day, scope.by_group, scope.count]);
    lists
        .chain([
            HOME_PAGE_TASKS_SQL,
            MATTER_TASKS_SQL,
            THING_TASKS_SQL,
            ORGANISATION_TASKS_SQL,
            PENDING_TASK_COUNTS_SQL,
        ])
        .chain([WIDE_DELAY_SQL, VILLAGE_DELAY_SQL].into_iter().flat_map(|sql| [sql.counts, sql.list, sql.late_matters]))
        .collect()
}

#[cfg(test)]
mod tests {
    use civic::token::StrEnum;

    #[test]
    fn the_kinds_that_track_participation_are_those_of_the_statement() {
        for kind in civic::wait::PendingTaskKind::ALL {
            let is_asked = super::HOME_PAGE_TASKS_SQL.contains(&format!("WHEN '{}' THEN", kind.as_str()));
            assert_eq!(super::tracks_participation(*kind), is_asked, "{kind:?}");
        }
    }
}
