//! Knows which Citus node holds each county, and which nodes are away (decision 0540).
//!
//! Every node forwards statements for the shards of others, so outdated knowledge costs only speed.

use super::PostgresAddress;
use super::session::DriverResult;
use civic::id::CountyId;
use postgres::Client;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, PoisonError, RwLock, RwLockReadGuard};
use std::time::Duration;
use uuid::Uuid;

const REFRESH_INTERVAL: Duration = Duration::from_secs(2);
const PROBE_TIMEOUT: Duration = Duration::from_secs(5);

const WORKERS_SQL: &str = "SELECT nodename, nodeport, hasmetadata AND metadatasynced FROM pg_dist_node
    WHERE groupid <> 0 AND isactive AND noderole = 'primary'
        AND EXISTS (SELECT 1 FROM pg_dist_partition WHERE logicalrelid = to_regclass('entry') AND partmethod = 'h')";
const PLACEMENTS_SQL: &str = "WITH c AS MATERIALIZED (SELECT id, get_shard_id_for_distribution_column('entry', id) AS shard FROM unnest($1::UUID[]) id)
    SELECT c.id, n.nodename, n.nodeport FROM c JOIN pg_dist_placement p ON p.shardid = c.shard
        JOIN pg_dist_node n ON n.groupid = p.groupid AND n.noderole = 'primary'";
/// Tells servers apart. A name such as `localhost` can mean another server here than on the coordinator.
const SERVER_IDENTITY_SQL: &str = "SELECT extract(epoch FROM pg_postmaster_start_time())::TEXT";

/// A worker's host and port, as the coordinator lists them.
pub(crate) type NodeAddress = (String, i32);

/// How this process reaches a worker.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NodeAccess {
    Direct,
    /// Only the coordinator reaches it, for example because of a firewall.
    ThroughCoordinator,
    Away,
}

#[derive(Clone, Debug)]
pub struct ClusterNode {
    /// `host:port`.
    pub name: String,
    pub(crate) address: NodeAddress,
    pub access: NodeAccess,
    pub counties: Vec<CountyId>,
}

/// The counties of a cluster in which a node is away.
#[derive(Default)]
pub(crate) struct Outage {
    pub reachable: Vec<Uuid>,
    pub unreachable: Vec<CountyId>,
}

impl Outage {
    /// Turns each comment `/* reachable: WHERE county_id */` into a condition, so that Citus asks no shard of a lost node.
    pub(crate) fn restrict_to_reachable_counties(&self, sql: &str) -> Option<String> {
        const MARK: &str = "/* reachable: ";
        let ids = || self.reachable.iter().map(|id| format!("'{id}'")).collect::<Vec<_>>().join(", ");
        (sql.contains(MARK) && !self.reachable.is_empty())
            .then(|| sql.replace(MARK, "").replace(" */", &format!(" IN ({})", ids())))
    }
}

#[derive(Default)]
struct Topology {
    workers: BTreeMap<NodeAddress, NodeAccess>,
    counties: BTreeMap<Uuid, NodeAddress>,
}

/// Empty on SQLite and on plain PostgreSQL.
#[derive(Default)]
pub(crate) struct Cluster(RwLock<Topology>);

impl Cluster {
    fn read_topology(&self) -> RwLockReadGuard<'_, Topology> {
        self.0.read().unwrap_or_else(PoisonError::into_inner)
    }

    /// Where a county's work goes: to a worker, or for `None` to the configured address. `Error::Busy` while its node is
    /// away, so that it occupies no thread that other counties need.
    pub(crate) fn choose_node(&self, county: Option<Uuid>) -> crate::Result<Option<NodeAddress>> {
        let known = self.read_topology();
        let node = county.and_then(|county| known.counties.get(&county));
        match node.and_then(|node| known.workers.get(node)) {
            Some(NodeAccess::Direct) => Ok(node.cloned()),
            Some(NodeAccess::Away) => Err(crate::Error::Busy),
            Some(NodeAccess::ThroughCoordinator) | None => Ok(None),
        }
    }

    pub(crate) fn find_outage(&self) -> Option<Outage> {
        let (known, mut outage) = (self.read_topology(), Outage::default());
        known.workers.values().find(|access| **access == NodeAccess::Away)?;
        for (county, node) in &known.counties {
            match known.workers.get(node) {
                Some(NodeAccess::Away) => outage.unreachable.push(CountyId::from(*county)),
                _ => outage.reachable.push(*county),
            }
        }
        Some(outage)
    }

    pub(crate) fn list_nodes(&self) -> Vec<ClusterNode> {
        let known = self.read_topology();
        let describe = |(node, access): (&NodeAddress, &NodeAccess)| ClusterNode {
            name: format!("{}:{}", node.0, node.1),
            address: node.clone(),
            access: *access,
            counties: known
                .counties
                .iter()
                .filter(|(_, own)| *own == node)
                .map(|(id, _)| CountyId::from(*id))
                .collect(),
        };
        known.workers.iter().map(describe).collect()
    }

    /// On Citus, reads the topology and keeps it current until the cluster is dropped.
    pub(super) fn start_watching(
        self: &Arc<Self>,
        mut coordinator: Client,
        address: Arc<PostgresAddress>,
    ) -> DriverResult<()> {
        if !coordinator.query_one("SELECT to_regclass('pg_dist_placement') IS NOT NULL", &[])?.try_get::<_, bool>(0)? {
            return Ok(());
        }
        let mut watcher = TopologyWatcher { address, probes: BTreeMap::new() };
        let mut coordinator = watcher.refresh_topology(self, Some(coordinator));
        let cluster = Arc::downgrade(self);
        std::thread::spawn(move || {
            loop {
                std::thread::sleep(REFRESH_INTERVAL);
                let Some(cluster) = cluster.upgrade() else { return };
                coordinator = watcher.refresh_topology(&cluster, coordinator);
            }
        });
        Ok(())
    }
}

struct TopologyWatcher {
    address: Arc<PostgresAddress>,
    /// A connection to each worker that this process reaches directly.
    probes: BTreeMap<NodeAddress, Client>,
}

impl TopologyWatcher {
    /// Returns the connection if it still works. After a failure the last topology stays in use.
    fn refresh_topology(&mut self, cluster: &Cluster, coordinator: Option<Client>) -> Option<Client> {
        let mut coordinator = coordinator.or_else(|| self.address.connect().ok())?;
        let new = self
            .load_topology(&mut coordinator)
            .inspect_err(|error| tracing::debug!(%error, "the nodes cannot be listed"))
            .ok()?;
        let mut known = cluster.0.write().unwrap_or_else(PoisonError::into_inner);
        for (node @ (host, port), access) in &new.workers {
            match (known.workers.get(node).map(|before| *before == NodeAccess::Away), *access == NodeAccess::Away) {
                (Some(false), true) => {
                    tracing::warn!("the node {host}:{port} is away; `wugong doctor` names its counties")
                }
                (Some(true), false) => tracing::info!("the node {host}:{port} is back"),
                _ => {}
            }
        }
        *known = new;
        Some(coordinator)
    }

    fn load_topology(&mut self, coordinator: &mut Client) -> DriverResult<Topology> {
        let (mut new, mut synced) = (Topology::default(), BTreeSet::new());
        for row in coordinator.query(WORKERS_SQL, &[])? {
            let node: NodeAddress = (row.try_get(0)?, row.try_get(1)?);
            synced.extend(row.try_get::<_, bool>(2)?.then(|| node.clone()));
            new.workers.insert(node, NodeAccess::Direct);
        }
        self.probes.retain(|node, client| synced.contains(node) && client.is_valid(PROBE_TIMEOUT).is_ok());
        if new.workers.is_empty() {
            return Ok(new);
        }
        for (node, access) in &mut new.workers {
            if !self.probes.contains_key(node) {
                *access = self.probe_worker(coordinator, node, synced.contains(node))?;
            }
        }
        let counties = coordinator
            .query("SELECT id FROM county", &[])?
            .iter()
            .map(|row| row.try_get(0))
            .collect::<DriverResult<Vec<Uuid>>>()?;
        for row in coordinator.query(PLACEMENTS_SQL, &[&counties])? {
            new.counties.insert(row.try_get(0)?, (row.try_get(1)?, row.try_get(2)?));
        }
        Ok(new)
    }

    fn probe_worker(
        &mut self,
        coordinator: &mut Client,
        node: &NodeAddress,
        has_metadata: bool,
    ) -> DriverResult<NodeAccess> {
        coordinator.batch_execute(&format!("SET citus.node_connection_timeout = {}", PROBE_TIMEOUT.as_millis()))?;
        let ask = "SELECT result FROM master_run_on_worker(ARRAY[$1::TEXT], ARRAY[$2::INT], ARRAY[$3::TEXT], FALSE) WHERE success";
        let Some(row) = coordinator.query_opt(ask, &[&node.0, &node.1, &SERVER_IDENTITY_SQL])? else {
            return Ok(NodeAccess::Away);
        };
        let identity: String = row.try_get(0)?;
        if has_metadata
            && let Ok(mut client) = self.address.with_node(Some(node)).connect()
            && client
                .query_one(SERVER_IDENTITY_SQL, &[])
                .and_then(|row| row.try_get::<_, String>(0))
                .is_ok_and(|own| own == identity)
        {
            self.probes.insert(node.clone(), client);
            return Ok(NodeAccess::Direct);
        }
        Ok(NodeAccess::ThroughCoordinator)
    }
}
