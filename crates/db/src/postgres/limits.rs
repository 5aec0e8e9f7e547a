//! Session timeouts. They free a county's write lock when the machine that holds it loses power or its process hangs.

/// Timeouts set on every session. The server drops an unresponsive client after about eleven seconds, and a stalled
/// transaction after twenty. Running statements have no timeout, so a long migration survives.
///
/// Our statements are short. Starting parallel workers or compiling a plan takes longer than running them.
///
/// Some releases of Citus keep one more plan for each run of a generic plan, until the node runs out of memory
/// (<https://github.com/citusdata/citus/pull/8824>). So Citus gets custom plans.
/// The database's own setting counts only on a release that is not known for this.
pub const SESSION_SETTINGS_SQL: &str = "SET lock_timeout = '10s'; SET idle_in_transaction_session_timeout = '20s';
    SET tcp_keepalives_idle = 5; SET tcp_keepalives_interval = 2; SET tcp_keepalives_count = 3; SET tcp_user_timeout = 10000;
    SET max_parallel_workers_per_gather = 0; SET jit = off;
    SELECT set_config(name, 'force_custom_plan', FALSE) FROM pg_settings
    WHERE to_regclass('pg_dist_node') IS NOT NULL AND name = 'plan_cache_mode'
        AND (source <> 'database' OR current_setting('citus.version', TRUE) IN ('13.2.1', '13.2.2', '14.0.0', '14.0.1'))";

/// Makes the server notice a dropped connection during a long statement. Servers on Windows refuse this setting.
pub const CLIENT_CONNECTION_CHECK_SQL: &str = "SET client_connection_check_interval = '2s'";

/// Takes the write lock `$1`. The lock outlasts the transaction, so this also sets an idle session timeout. The third
/// column says whether the server has a synchronous standby. A read-only server returns no row and takes no lock.
pub const TAKE_WRITE_LOCK_SQL: &str = "SELECT pg_advisory_lock($1), set_config('idle_session_timeout', '20s', false),
    current_setting('synchronous_standby_names') <> '' WHERE current_setting('transaction_read_only') = 'off'";

/// Commits a write on a server with a synchronous standby. A resubmitted form changes nothing, so its commit would not
/// wait for the standby. Yet the first submission may exist on the primary alone, if a restart ended its wait. An empty
/// message in the write-ahead log makes this commit wait until the standby has both.
pub const COMMIT_WITH_SYNC_STANDBY_SQL: &str =
    "SELECT pg_logical_emit_message(TRUE, 'wugong', '') WHERE pg_current_xact_id_if_assigned() IS NULL; COMMIT";

/// Undoes `TAKE_WRITE_LOCK_SQL`.
pub const RELEASE_WRITE_LOCK_SQL: &str =
    "SELECT pg_advisory_unlock($1), set_config('idle_session_timeout', '0', false)";

/// Begins a read-only transaction. It holds no write lock, so it may idle for long between statements.
pub const BEGIN_READ_TRANSACTION_SQL: &str =
    "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY; SET LOCAL idle_in_transaction_session_timeout = '10min'";

/// Session settings for backup and restore, which wait for slow disks. `tcp_user_timeout` is off, because it would also
/// drop a live client that stops reading. Citus must use one connection per node, or a restore could not re-add its
/// keys. Plain PostgreSQL ignores that setting.
pub const BACKUP_SESSION_SETTINGS_SQL: &str =
    "SET idle_in_transaction_session_timeout = '1h'; SET tcp_user_timeout = 0;
    SET citus.multi_shard_modify_mode = 'sequential'";
