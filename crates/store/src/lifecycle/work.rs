//! Queries for work lists: the staff tasks at a place, read from the table `wait`. The current user's own tasks come
//! first.

use crate::wait::text::{self, PlaceTaskListSql, TaskListSql};
use crate::wait::{ListedPendingTask, MAX_DATE_SENTINEL, MIN_DATE_SENTINEL};
use crate::{FromRow, Result, RowReader, Tx, Value, args, sql};
use civic::id::{AccountId, PlaceId};
use civic::people::place::shorten_place_name;
use civic::people::place::{Place, PlaceLevel};
use civic::people::standing::{StaffRole, roles_permitted_for_action};
use civic::str_enum;
use civic::time::Day;
use civic::token::{StrEnum, join_values};
use civic::wait::{PendingTaskKind, UPCOMING_WINDOW_DAYS};
use uuid::Uuid;

str_enum! {
    pub enum TaskListSortOrder = "work-sort" {
        /// The most urgent first.
        Due = "due",
        /// By place, with each place's most urgent tasks first.
        Place = "place",
        /// By kind of task, with each kind's most urgent tasks first.
        Kind = "kind",
    }
    pub enum TaskListTab = "work-tab" {
        /// Overdue.
        Over = "over",
        /// Due today.
        Today = "today",
        /// Due within fifteen days, overdue, urgent, or without a due day.
        Soon = "soon",
        All = "all",
    }
}

/// Counting tasks stops at this number plus one.
pub const COUNTED_TASKS_MAX: i64 = 100;

/// The filter, order and page of a work list.
#[derive(Clone, Debug)]
pub struct TaskListQuery {
    /// Lists the tasks at this place and the places below it.
    pub place: Place,
    /// The current account. Some items are visible to certain officers only.
    pub reader: Option<AccountId>,
    /// The current user's staff roles that cover the place.
    pub posts: Vec<StaffRole>,
    pub only_mine: bool,
    pub today: Day,
    /// Empty for all kinds.
    pub kinds: Vec<PendingTaskKind>,
    /// Search text for the title or public number; empty matches all.
    pub said: String,
    pub tab: TaskListTab,
    pub sort: TaskListSortOrder,
    pub after: Option<TaskListCursor>,
    pub rows_max: u32,
}

/// Keyset pagination cursor: the next page begins after this item.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TaskListCursor {
    /// Whether the task is for somebody other than the current user.
    pub others: bool,
    /// The first sort key: the place's code, the kind or the urgency, depending on the sort order.
    pub group: String,
    /// The due day, or `9999-12-31` without one.
    pub due: String,
    pub kind: String,
    pub id: Uuid,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TaskListRow {
    pub key: TaskListCursor,
    pub wait: ListedPendingTask,
    /// The name of the village, if the item's place is a hamlet.
    pub village_name: Option<String>,
    /// The name of the responsible organisation.
    pub organisation: Option<String>,
    /// The resident's original text of an unanswered need. Show it only with `Action::ReadNeeds`, and write an access
    /// log entry.
    pub words: Option<String>,
}

impl FromRow for TaskListRow {
    const TABLE: &'static str = "wait";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        row.begin_entity("need");
        let wait = ListedPendingTask::from_row(row)?;
        let due = wait.due.map_or_else(|| MAX_DATE_SENTINEL.to_owned(), |day| day.to_string());
        let key =
            TaskListCursor { others: false, group: row.get()?, due, kind: wait.kind.as_str().to_owned(), id: wait.id };
        Ok(Self {
            key,
            wait,
            village_name: row.get::<Option<String>>()?.as_deref().map(shorten_place_name),
            organisation: row.get()?,
            words: row.get_private_or_none(crate::encrypted::Binding::Row)?,
        })
    }
}

/// The number of items per tab, capped at `COUNTED_TASKS_MAX` + 1.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct TaskListTabCounts {
    pub over: i64,
    pub today: i64,
    pub soon: i64,
    pub all: i64,
    /// The current user's own items in the requested tab.
    pub mine: i64,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum AssigneeFilter {
    Mine,
    Others,
    All,
}

impl TaskListQuery {
    /// Village staff also see as their own a task addressed to another village role, if they may do it too.
    /// Township and county staff do not; they only handle escalations.
    fn is_kind_shared(&self, kind: PendingTaskKind) -> bool {
        !kind.is_bound_to_post()
            && roles_permitted_for_action(kind.required_permission())
                .iter()
                .any(|role| self.posts.contains(role) && !matches!(role, StaffRole::Township | StaffRole::County))
    }

    /// Chooses the smaller index if the filters let through no need that a committee must sort or answer.
    fn choose_place_sql(&self, sql: PlaceTaskListSql, whose: AssigneeFilter) -> TaskListSql {
        let lists_needs = [PendingTaskKind::NeedSort, PendingTaskKind::NeedAnswer].into_iter().any(|kind| {
            let is_own = self.posts.contains(&StaffRole::Committee) || self.is_kind_shared(kind);
            let excluding_filter = if is_own { AssigneeFilter::Others } else { AssigneeFilter::Mine };
            whose != excluding_filter && (self.kinds.is_empty() || self.kinds.contains(&kind))
        });
        if lists_needs { sql.all } else { sql.without_needs }
    }

    /// Chooses the SQL statements that use the narrowest index, and the value of the parameter `$3`.
    fn choose_sql_for_narrowest_index(&self, whose: AssigneeFilter) -> (TaskListSql, Value) {
        let choose = |sql| self.choose_place_sql(sql, whose);
        match (self.place.kind.level(), self.posts.as_slice()) {
            (PlaceLevel::Hamlet, _) => (choose(text::VILLAGE_TASK_LIST_SQL), self.place.parent.into()),
            (PlaceLevel::Village, _) => (choose(text::VILLAGE_TASK_LIST_SQL), self.place.id.into()),
            (_, [role @ (StaffRole::Township | StaffRole::County | StaffRole::Auditor)])
                if whose == AssigneeFilter::Mine =>
            {
                (text::OFFICE_TASK_LIST_SQL, role.as_str().into())
            }
            (PlaceLevel::Township, _) => (choose(text::TOWNSHIP_TASK_LIST_SQL), self.place.id.into()),
            (PlaceLevel::County, _) => (choose(text::COUNTY_TASK_LIST_SQL), true.into()),
        }
    }

    /// Returns the SQL statements for a work list and the values for `$2..$15`. The index scan begins at the day
    /// `start` or later.
    fn bind_params(&self, tab: TaskListTab, whose: AssigneeFilter, start: &str) -> (TaskListSql, Vec<Value>) {
        let (scope, index) = self.choose_sql_for_narrowest_index(whose);
        let day = |days| self.today.plus_days(days).to_string();
        let (first, last) = match tab {
            TaskListTab::Over => (MIN_DATE_SENTINEL.to_owned(), day(-1)),
            TaskListTab::Today => (day(0), day(0)),
            TaskListTab::Soon | TaskListTab::All => (MIN_DATE_SENTINEL.to_owned(), MAX_DATE_SENTINEL.to_owned()),
        };
        let near = if tab == TaskListTab::Soon { day(UPCOMING_WINDOW_DAYS) } else { MAX_DATE_SENTINEL.to_owned() };
        let within = self.place.parent.map(|_| self.place.id);
        let shared: Vec<PendingTaskKind> =
            PendingTaskKind::ALL.iter().copied().filter(|kind| self.is_kind_shared(*kind)).collect();
        let whose = match whose {
            AssigneeFilter::Mine => "mine",
            AssigneeFilter::Others => "others",
            AssigneeFilter::All => "",
        };
        let values: &[Value] = args![
            self.today,
            index,
            within,
            self.reader,
            self.posts.contains(&StaffRole::Committee),
            first.as_str().max(start),
            last,
            near,
            format!(",{},", join_values(&self.kinds)),
            &self.said,
            civic::spelling::fold_spelling(&self.said).to_uppercase(),
            whose,
            join_values(&self.posts),
            format!(",{},", join_values(&shared))
        ];
        (scope, values.to_vec())
    }

    /// Fetches up to `rows_max` items after the cursor. `part` narrows the place's index.
    fn fetch_page(
        &self,
        tx: &mut Tx<'_>,
        whose: AssigneeFilter,
        part: Option<TaskListSql>,
        after: &TaskListCursor,
        rows_max: u32,
    ) -> Result<Vec<TaskListRow>> {
        let grouped = self.sort != TaskListSortOrder::Due;
        let (scope, mut values) = self.bind_params(self.tab, whose, if grouped { "" } else { &after.due });
        values.extend_from_slice(args![&after.due, &after.kind, after.id, rows_max]);
        if grouped {
            values.extend_from_slice(args![self.sort.as_str(), &after.group]);
        }
        tx.fetch_all(if grouped { scope.by_group } else { part.unwrap_or(scope).by_day }, &values)
    }

    /// Fetches the current user's own tasks. Only a village has urgent tasks, which are read first so that no sort is
    /// needed.
    fn fetch_own_tasks(&self, tx: &mut Tx<'_>, after: &TaskListCursor) -> Result<Vec<TaskListRow>> {
        if self.sort != TaskListSortOrder::Due
            || !matches!(self.place.kind.level(), PlaceLevel::Village | PlaceLevel::Hamlet)
        {
            return self.fetch_page(tx, AssigneeFilter::Mine, None, after, self.rows_max);
        }
        let start = TaskListCursor::default();
        let (mut lines, after) = match after.group.as_str() {
            "" => (
                self.fetch_page(tx, AssigneeFilter::Mine, Some(text::URGENT_TASK_LIST_SQL), after, self.rows_max)?,
                &start,
            ),
            _ => (Vec::new(), after),
        };

        let usual = self.fetch_page(
            tx,
            AssigneeFilter::Mine,
            Some(self.choose_place_sql(text::NON_URGENT_TASK_LIST_SQL, AssigneeFilter::Mine)),
            after,
            self.rows_left_in_page(&lines),
        )?;
        lines.extend(
            usual
                .into_iter()
                .map(|line| TaskListRow { key: TaskListCursor { group: "usual".to_owned(), ..line.key }, ..line }),
        );
        Ok(lines)
    }

    fn rows_left_in_page(&self, lines: &[TaskListRow]) -> u32 {
        self.rows_max.saturating_sub(u32::try_from(lines.len()).unwrap_or(u32::MAX))
    }

    /// Counts the first items of a tab, and how many of these fall in each other tab.
    fn count_tasks_in_tab(
        &self,
        tx: &mut Tx<'_>,
        tab: TaskListTab,
        whose: AssigneeFilter,
    ) -> Result<TaskListTabCounts> {
        let (scope, mut values) = self.bind_params(tab, whose, "");
        values.extend_from_slice(args![COUNTED_TASKS_MAX + 1, self.today.plus_days(UPCOMING_WINDOW_DAYS)]);
        let (all, over, today, soon) = tx.fetch_one(scope.count, &values)?;
        Ok(TaskListTabCounts { over, today, soon, all, mine: 0 })
    }
}

/// Lists one page of tasks: the current user's own first, then those of others.
pub fn list(tx: &mut Tx<'_>, asked: &TaskListQuery) -> Result<Vec<TaskListRow>> {
    let start = TaskListCursor::default();
    let (mut lines, after) = match asked.after.as_ref().unwrap_or(&start) {
        after if after.others => (Vec::new(), after),
        after => (asked.fetch_own_tasks(tx, after)?, &start),
    };
    if !asked.only_mine && asked.rows_left_in_page(&lines) > 0 {
        let others = asked.fetch_page(tx, AssigneeFilter::Others, None, after, asked.rows_left_in_page(&lines))?;
        lines.extend(
            others.into_iter().map(|line| TaskListRow { key: TaskListCursor { others: true, ..line.key }, ..line }),
        );
    }
    Ok(lines)
}

pub fn count_by_tab(tx: &mut Tx<'_>, asked: &TaskListQuery) -> Result<TaskListTabCounts> {
    let whose = if asked.only_mine { AssigneeFilter::Mine } else { AssigneeFilter::All };
    let mut counts = asked.count_tasks_in_tab(tx, TaskListTab::All, whose)?;
    // The first count hit its cap. Count a tab separately only if it may have items beyond the cap.
    if counts.over + counts.today > COUNTED_TASKS_MAX {
        counts.today = asked.count_tasks_in_tab(tx, TaskListTab::Today, whose)?.all;
    } else if counts.all > COUNTED_TASKS_MAX && counts.soon <= COUNTED_TASKS_MAX {
        counts.soon = asked.count_tasks_in_tab(tx, TaskListTab::Soon, whose)?.all;
    }
    Ok(TaskListTabCounts { mine: asked.count_tasks_in_tab(tx, asked.tab, AssigneeFilter::Mine)?.all, ..counts })
}

/// A staff member with one of their roles.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StaffMemberWithRole {
    pub account: AccountId,
    pub name: String,
    pub role: StaffRole,
    pub place: PlaceId,
}

impl FromRow for StaffMemberWithRole {
    const TABLE: &'static str = "standing";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self { account: row.get()?, name: row.get()?, role: row.get_enum()?, place: row.get()? })
    }
}

/// Lists the staff of a place, its ancestors and its direct children, ordered by name.
pub fn list_staff_with_roles(tx: &mut Tx<'_>, place: PlaceId, today: Day) -> Result<Vec<StaffMemberWithRole>> {
    tx.fetch_all(
        sql!(
            "SELECT a.id, a.name, s.post, s.place_id FROM standing s JOIN account a ON a.county_id = s.county_id AND a.id = s.account_id
             WHERE s.county_id = $1 AND s.from_day <= $3 AND COALESCE(s.until_day, $3) >= $3 AND a.name IS NOT NULL AND s.place_id IN (
                 SELECT u.id FROM place p JOIN place u ON u.county_id = p.county_id AND u.id IN (p.village_id, p.township_id, p.root_id)
                 WHERE p.county_id = $1 AND p.id = $2
                 UNION ALL SELECT p.id FROM place p WHERE p.county_id = $1 AND p.parent_id = $2)
             ORDER BY a.name, a.id LIMIT 1000"
        ),
        args![place, today],
    )
}
