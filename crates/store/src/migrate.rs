//! Migrations: one numbered list, applied in order and once each. The digest of an applied migration is verified on
//! every later run.
//!
//! A release may use a database if every migration unknown to it is purely additive (docs/operating/upgrading.md).

pub use db::list_distribution_statements as distribution;
pub use db::{ADDITIVE_MIGRATION_HEADER, BREAKING_MIGRATION_HEADER, Migration, ServerOrMigrationLock};

use crate::{Db, Engine, Error, Result, Tx, args, sql};
use civic::time::Timestamp;
use db::Migrator;
use sha2::{Digest, Sha256};
use std::time::Duration;

/// A migration's SQL: shared by both engines, or one version per engine.
#[derive(Clone, Copy)]
enum MigrationSql {
    Both(&'static str),
    Each { sqlite: &'static str, postgres: &'static str },
}

/// Builds the migration list. A migration is one `.sql` file or, if marked `each`, a `.sqlite.sql` and a
/// `.postgres.sql` file.
macro_rules! list {
    ($($number:literal $name:literal $($each:ident)?)*) => {
        &[$(($number, $name, list!(@ $name $($each)?))),*]
    };
    (@ $name:literal) => { MigrationSql::Both(include_str!(concat!("../schema/", $name, ".sql"))) };
    (@ $name:literal each) => {
        MigrationSql::Each {
            sqlite: include_str!(concat!("../schema/", $name, ".sqlite.sql")),
            postgres: include_str!(concat!("../schema/", $name, ".postgres.sql")),
        }
    };
}

const MIGRATIONS: &[(i64, &str, MigrationSql)] = list! {
    1 "0001_house"
    2 "0002_people"
    3 "0003_need"
    4 "0004_meeting"
    5 "0005_resolution"
    6 "0006_work"
    7 "0007_representative"
    8 "0008_stage"
    9 "0009_rule_end"
    10 "0010_project"
    11 "0011_contribution"
    20 "0020_works"
    21 "0021_acceptance"
    30 "0030_announcement"
    31 "0031_organisation"
    32 "0032_practice_base"
    33 "0033_programme"
    40 "0040_operation"
    50 "0050_facility"
    60 "0060_evaluate"
    61 "0061_share"
    62 "0062_honour"
    70 "0070_search"
    71 "0071_search_index" each
    80 "0080_award"
    81 "0081_final_account"
    100 "0100_dossier"
    101 "0101_overview"
    105 "0105_place_lists"
    106 "0106_objection" each
    107 "0107_account_objection"
    108 "0108_claim_review"
    110 "0110_public_count"
    111 "0111_resolution_level"
    112 "0112_disclosure"
    113 "0113_accounts"
    120 "0120_poll"
    121 "0121_panel"
    122 "0122_conversation"
    123 "0123_county_lists"
    124 "0124_panel_change"
    130 "0130_complaint"
    135 "0135_errand"
    136 "0136_poll_paper"
    140 "0140_withheld"
    145 "0145_wording"
    150 "0150_quiet_hours"
    151 "0151_retirement"
    152 "0152_honour_pause"
    155 "0155_rounded_times"
    160 "0160_wait"
    161 "0161_digest_phone"
    165 "0165_announcement_day"
    170 "0170_promise"
    175 "0175_listing"
    180 "0180_persons"
    185 "0185_matter_kind"
    190 "0190_revision"
    225 "0225_overlay"
    226 "0226_place_phone"
    241 "0241_photo"
    242 "0242_picture"
    255 "0255_term"
    260 "0260_routing"
    275 "0275_follow_up"
    276 "0276_subscription"
    280 "0280_map"
    285 "0285_danger"
    286 "0286_idea"
    290 "0290_responsibility"
    295 "0295_open311"
    300 "0300_credential"
    305 "0305_look_alike"
    306 "0306_we_too"
    307 "0307_visit_note"
    309 "0309_attendance_unnamed"
    310 "0310_talk"
    315 "0315_minutes"
    320 "0320_competence"
    325 "0325_kit"
    340 "0340_pile"
    345 "0345_voice"
    350 "0350_sounding"
    355 "0355_survey_sheet"
    360 "0360_cashbook"
    365 "0365_bill"
    370 "0370_month_end"
    371 "0371_line_question" each
    375 "0375_levy"
    376 "0376_levy_objection" each
    380 "0380_settlement"
    381 "0381_givers"
    385 "0385_procedure"
    386 "0386_doorstep"
    390 "0390_together"
    391 "0391_upkeep"
    395 "0395_audit_bundle"
    400 "0400_levy_changes"
    410 "0410_county_setting"
    415 "0415_custody"
    420 "0420_open_jobs"
    425 "0425_only_adds"
    430 "0430_ten_years"
    440 "0440_attic"
    445 "0445_need_counts"
    446 "0446_late_lists"
    447 "0447_village_lists"
    448 "0448_signers_and_withheld_points"
    449 "0449_rebuild_pending_tasks"
    450 "0450_progress_and_followers"
    451 "0451_organisations_act"
    452 "0452_proposals_and_advice"
    453 "0453_resources_and_annual_reports"
    454 "0454_support_by_sign_in" each
    455 "0455_point_keeper"
    456 "0456_survey_templates"
    457 "0457_selection_objection" each
    458 "0458_cash_controls"
    459 "0459_sharing"
    460 "0460_uploads_and_connections"
    461 "0461_signed_log"
    462 "0462_county_version"
    463 "0463_packed_facts" each
    464 "0464_backup_stamps"
    465 "0465_late_duties"
    466 "0466_advice_duties"
    467 "0467_overturned_project_duty"
    468 "0468_tasks_without_needs"
    469 "0469_second_parties"
    470 "0470_small_matters"
    471 "0471_grounds"
    472 "0472_corrections"
    473 "0473_hand_overs"
    474 "0474_county_year"
    475 "0475_operation"
    476 "0476_daily_digest"
    477 "0477_private_answers"
    478 "0478_spellings"
    479 "0479_village_start"
    480 "0480_send_failures"
    482 "0482_restore_aftermath"
    483 "0483_results"
    484 "0484_board"
    485 "0485_task_stage"
    486 "0486_report_narrative"
    487 "0487_survey_needs"
    488 "0488_place_indexes"
    489 "0489_announcement_details"
    490 "0490_second_party"
    491 "0491_books_on_paper"
    492 "0492_steps"
    493 "0493_agency_source"
    494 "0494_motion_affair"
    495 "0495_restore_and_carrier"
    496 "0496_status"
    497 "0497_corrections"
};

/// The result of all migrations. PostgreSQL has the same tables, columns and keys.
pub(crate) const SQLITE_SCHEMA: &str = include_str!("../schema.sqlite.snap");

/// The first migration whose release takes a `ServerOrMigrationLock` while serving. Servers of older releases hold no such lock.
const FIRST_MIGRATION_WITH_PRESENCE_LOCK: i64 = 425;

/// Returns every migration with its SQL for the given engine.
fn migrations_for(engine: Engine) -> Vec<Migration> {
    let one = |&(number, name, text): &(i64, &'static str, MigrationSql)| {
        let text = match (text, engine) {
            (MigrationSql::Both(text), _) => text,
            (MigrationSql::Each { sqlite, .. }, Engine::Sqlite) => sqlite,
            (MigrationSql::Each { postgres, .. }, Engine::Postgres) => postgres,
        };
        Migration { number, name, text }
    };
    MIGRATIONS.iter().map(one).collect()
}

fn migration_error(message: String) -> Error {
    Error::Engine { code: "migration".to_owned(), message }
}

/// Brings the schema up to date and returns the number of migrations applied. Safe to call concurrently: each migration
/// is applied once. With Citus, it also distributes the tables.
///
/// While a server is running, this fails without changes unless every pending migration is purely additive.
///
/// The steps after the SQL read private columns, so a database with counties needs its `secret`. `db` keeps it.
pub fn migrate(db: &Db, secret: Option<[u8; 32]>, now: Timestamp) -> Result<usize> {
    migrate_with_extra_migrations(db, secret, &[], now)
}

/// Like `migrate`, with the extra migrations `later`. Tests use it to simulate the next release.
#[doc(hidden)]
pub fn migrate_with_extra_migrations(
    db: &Db,
    secret: Option<[u8; 32]>,
    later: &[Migration],
    now: Timestamp,
) -> Result<usize> {
    let db = &db.to_operator_handle();
    let mut migrator = connect_migrator(db)?;
    let new = filter_unapplied(db, [migrations_for(db.engine()).as_slice(), later].concat())?;
    let distributes = migrator.as_ref().is_some_and(|migrator| migrator.must_distribute);
    let stops = new.iter().find(|one| !one.is_additive()).map(|one| format!("migration {}", one.name));
    let stops = stops.or_else(|| distributes.then(|| "distributing the tables".to_owned()));
    let was_old = new.len() < migration_count() + later.len()
        && new.iter().any(|one| one.number == FIRST_MIGRATION_WITH_PRESENCE_LOCK);
    let _alone = stops.map(|what| acquire_lock_excluding_servers(db, migrator.as_mut(), &what, was_old)).transpose()?;
    let applied = apply_migrations(db, migrator.as_mut(), &new, now)?;
    if distributes && let Some(migrator) = &mut migrator {
        migrator.distribute_tables()?;
        tracing::info!("the tables are distributed by county");
    }
    retry_on_conflict(|| crate::record::upgrade::upgrade_all_counties(db, now))?;
    // Not earlier: a key needs the current schema, and the upgrade of the record writes among rows that are still in clear.
    if let Some(secret) = secret {
        db.set_secret(secret);
    }
    for county in crate::wait::list_counties_to_rebuild(db)? {
        retry_on_conflict(|| crate::wait::rebuild_pending_tasks(db, county))?;
    }
    // Distributing alone is a step too.
    Ok(applied.max(usize::from(distributes)))
}

/// Opens the migrating connection on PostgreSQL; `None` on SQLite.
fn connect_migrator(db: &Db) -> Result<Option<Migrator>> {
    (db.engine() == Engine::Postgres).then(|| Migrator::connect(db.url())).transpose()
}

/// Ensures that no server is running. No server can start while the returned lock and the migrator are alive. `was_old`
/// means that servers of an old release, which hold no lock, may still use the database; only PostgreSQL can detect
/// them.
fn acquire_lock_excluding_servers(
    db: &Db,
    mut migrator: Option<&mut Migrator>,
    what: &str,
    was_old: bool,
) -> Result<ServerOrMigrationLock> {
    // The lock of a server that has just stopped takes a moment to be released.
    for _ in 0..20 {
        let taken = match &mut migrator {
            Some(migrator) => {
                let old_runs = was_old && migrator.is_old_release_connected()?;
                (!old_runs && migrator.try_lock_out_servers()?).then(ServerOrMigrationLock::default)
            }
            None => ServerOrMigrationLock::try_exclusive(db),
        };
        if let Some(taken) = taken {
            return Ok(taken);
        }
        std::thread::sleep(Duration::from_millis(50));
    }
    Err(migration_error(format!(
        "{what} cannot run beside a server, so nothing was changed. Stop all servers and workers of this database, \
         then run `wugong migrate` again"
    )))
}

/// Marks this process as a running server until the result is dropped. Fails if the database is too new for this
/// release.
pub fn acquire_server_presence_lock(db: &Db) -> Result<ServerOrMigrationLock> {
    let presence = ServerOrMigrationLock::acquire_shared(db, |reopened| {
        check_schema_usable(&Db(reopened.clone(), Default::default()))
    })?;
    // Check the schema again: a migration may have finished between the server's first check and taking the lock.
    check_schema_usable(db)?;
    Ok(presence)
}

/// Fails if the database is too new for this release.
fn check_schema_usable(db: &Db) -> Result<()> {
    filter_unapplied(db, migrations_for(db.engine())).map(drop)
}

/// Applies these migrations in order, and returns how many it applied. Migrations that another process applied
/// meanwhile do not count.
fn apply_migrations(db: &Db, mut migrator: Option<&mut Migrator>, new: &[Migration], now: Timestamp) -> Result<usize> {
    if !new.is_empty() {
        create_version_table(db)?;
    }
    if migrator.is_none() && new == migrations_for(Engine::Sqlite) && retry_on_conflict(|| load_sqlite_schema(db, now))?
    {
        return Ok(new.len());
    }
    // A new database has no rows to plan for, so it needs the planner's statistics only at the end.
    let starts_empty = new.first().is_some_and(|first| first.number == 1);
    let mut applied = 0;
    for migration in new {
        let writes_stats = !starts_empty || new.last().is_some_and(|last| last.number == migration.number);
        applied += usize::from(match &mut migrator {
            Some(migrator) => migrator.apply_migration(migration, now).map(|()| true)?,
            None => retry_on_conflict(|| apply_on_sqlite(db, *migration, writes_stats, now))?,
        });
    }
    Ok(applied)
}

fn create_version_table(db: &Db) -> Result<()> {
    retry_on_conflict(|| {
        db.run_on_shared_tables_blocking(true, |tx| {
            tx.execute_batch(
                "CREATE TABLE IF NOT EXISTS schema_version (number BIGINT PRIMARY KEY, name TEXT NOT NULL, digest TEXT NOT NULL, \
                 applied_at BIGINT NOT NULL)",
            )
        })
    })
}

/// Applies only the migrations with these numbers, to recreate a backup's schema before its rows are imported.
/// `migrate` applies the rest afterwards.
pub fn apply_selected_migrations(db: &Db, numbers: &[i64], now: Timestamp) -> Result<()> {
    let mut migrator = connect_migrator(db)?;
    let mut new = filter_unapplied(db, migrations_for(db.engine()))?;
    new.retain(|one| numbers.contains(&one.number));
    apply_migrations(db, migrator.as_mut(), &new, now).map(drop)
}

/// Number and name of every migration, in order.
pub fn list_known_migrations() -> Vec<(i64, &'static str)> {
    MIGRATIONS.iter().map(|(number, name, _)| (*number, *name)).collect()
}

/// Retries `f` when it conflicts with another process.
fn retry_on_conflict<T>(f: impl Fn() -> Result<T>) -> Result<T> {
    let mut result = f();
    for _ in 0..4 {
        if !matches!(result, Err(Error::Clash | Error::Busy)) {
            break;
        }
        result = f();
    }
    result
}

fn insert_version_row(tx: &mut Tx<'_>, migration: Migration, now: Timestamp) -> Result<()> {
    tx.execute(
        sql!("INSERT INTO schema_version (number, name, digest, applied_at) VALUES ($1, $2, $3, $4)"),
        args![migration.number, migration.name, migration.digest(), now],
    )?;
    if migration.is_additive() {
        tx.execute(sql!("UPDATE schema_version SET only_adds = TRUE WHERE number = $1"), args![migration.number])?;
    }
    Ok(())
}

/// The comment that ties `schema.sqlite.snap` to the migrations that it was made from.
#[doc(hidden)]
pub fn format_sqlite_schema_header() -> String {
    let digest = Sha256::digest(migrations_for(Engine::Sqlite).iter().map(|one| one.text).collect::<String>());
    format!("-- The result of the migrations {}\n", civic::hex::encode_hex(&digest))
}

/// Gives a new database the result of all migrations at once, because SQLite parses its whole schema again after each
/// `ALTER TABLE`. Returns `false` if the snapshot is out of date, or if another process began first.
fn load_sqlite_schema(db: &Db, now: Timestamp) -> Result<bool> {
    let Some((_, schema)) = SQLITE_SCHEMA.split_once(&format_sqlite_schema_header()) else {
        return Ok(false);
    };
    db.run_on_shared_tables_blocking(true, move |tx| {
        if tx.fetch_number(sql!("SELECT number FROM schema_version LIMIT 1"), &[])? > 0 {
            return Ok(false);
        }
        tx.execute_batch("DROP TABLE schema_version")?;
        tx.execute_batch(schema)?;
        migrations_for(Engine::Sqlite).into_iter().try_for_each(|one| insert_version_row(tx, one, now))?;
        crate::sizes::write_planner_stats(tx).map(|()| true)
    })
}

/// Applies one migration on SQLite; `false` when another process had applied it.
fn apply_on_sqlite(db: &Db, migration: Migration, writes_stats: bool, now: Timestamp) -> Result<bool> {
    let Migration { number, name, text } = migration;
    let digest = migration.digest();
    db.run_on_shared_tables_blocking(true, move |tx| {
        let known =
            tx.fetch_optional::<(String,)>(sql!("SELECT digest FROM schema_version WHERE number = $1"), args![number])?;
        match known {
            Some((known,)) if known == digest => Ok(false),
            Some(_) => Err(migration_error(format!("migration {name} was changed after it had been applied"))),
            None => {
                insert_version_row(tx, migration, now)?;
                tx.execute_batch(text)?;
                if writes_stats {
                    crate::sizes::write_planner_stats(tx)?;
                }
                Ok(true)
            }
        }
    })
}

/// The total number of migrations. If this many are pending, the database is new.
pub fn migration_count() -> usize {
    MIGRATIONS.len()
}

/// Treats a missing table or column as no rows. 42P01 and 42703 are PostgreSQL's codes for that, 1 is SQLite's.
fn empty_if_table_or_column_missing<T>(read: Result<Vec<T>>) -> Result<Vec<T>> {
    match read {
        Err(Error::Engine { code, .. }) if ["42P01", "42703", "1"].contains(&code.as_str()) => Ok(Vec::new()),
        read => read,
    }
}

/// Returns the migrations in `ours` that are not applied yet. Fails if an applied migration was changed, or if the
/// database has an unknown migration that is not purely additive.
fn filter_unapplied(db: &Db, mut ours: Vec<Migration>) -> Result<Vec<Migration>> {
    let seen: Vec<(i64, String, String)> =
        empty_if_table_or_column_missing(db.run_on_shared_tables_blocking(false, |tx| {
            tx.fetch_all(sql!("SELECT number, name, digest FROM schema_version ORDER BY number LIMIT 10000"), &[])
        }))?;
    let mut unknown = Vec::new();
    for (number, name, digest) in &seen {
        match ours.iter().find(|one| one.number == *number) {
            None => unknown.push((*number, name)),
            Some(one) if one.digest() != *digest => {
                return Err(migration_error(format!("migration {name} was changed after it had been applied")));
            }
            Some(_) => {}
        }
    }
    if !unknown.is_empty() {
        let adding: Vec<(i64,)> = empty_if_table_or_column_missing(db.run_on_shared_tables_blocking(false, |tx| {
            tx.fetch_all(sql!("SELECT number FROM schema_version WHERE only_adds LIMIT 10000"), &[])
        }))?;
        if let Some((_, name)) = unknown.iter().find(|(number, _)| !adding.contains(&(*number,))) {
            return Err(migration_error(format!("the database was made by a newer program: it knows {name}")));
        }
    }
    ours.retain(|one| !seen.iter().any(|(number, ..)| *number == one.number));
    Ok(ours)
}

/// Lists the pending migrations. A server refuses to start if there are any. Fails if a newer release applied a
/// non-additive migration, or a migration was changed after it was applied.
pub fn list_pending(db: &Db) -> Result<Vec<&'static str>> {
    let new: Vec<&'static str> =
        filter_unapplied(db, migrations_for(db.engine()))?.iter().map(|one| one.name).collect();
    // The audit log upgrade may still be pending, if a run was interrupted after its last migration.
    if new.is_empty() && !crate::record::upgrade::list_counties_to_upgrade(db)?.is_empty() {
        return Ok(vec!["0140_withheld"]);
    }
    if new.is_empty() && !crate::wait::list_counties_to_rebuild(db)?.is_empty() {
        return Ok(vec!["0160_wait"]);
    }
    Ok(new)
}
