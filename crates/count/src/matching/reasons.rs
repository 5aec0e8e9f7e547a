//! Explains a plan and what would change it, by shortest paths in its residual network (Ahuja, Magnanti and Orlin,
//! "Network Flows", 1993, chapter 9).
//!
//! The solver's prices prove optimality but need not be unique, so an extra unit may gain less than its price. Every
//! number here is therefore a path length, and describes a change that would really happen.

use super::market::{Edge, Matching};
use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// The change in a plan's cost, with the fields in order of priority.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Change {
    /// The loss of fairness: positive if a need would lose a unit that is worth more than the unit gained elsewhere. If
    /// only the number of units matters, the number of units lost.
    pub unfair: i64,
    /// By how much the sum of penalties would grow.
    pub penalty: i64,
}

/// Why a need lacks units.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Missing {
    /// The need's weight is zero.
    NoWeight,
    /// No offer matches the need.
    Nobody,
    /// Every matching offer already gives all that it can.
    AllGiven,
    /// Another unit would have to be taken from another need, which would leave the plan worse or equally good.
    TakenFrom {
        /// The other need.
        need: usize,
        /// The resulting increase in the plan's cost.
        change: Change,
    },
}

/// Why an offer has units left.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unused {
    /// No need matches the offer.
    NoNeed,
    /// Every matching need is already filled by other offers, or has reached its limit for this offer.
    Filled,
    /// The offer would be used if it suited a need better.
    Closer {
        /// The index of the need that would use the offer first.
        need: usize,
        /// The penalty for that need would have to fall by more than this.
        by: i64,
    },
}

/// The benefit of one extra unit of an offer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Gain {
    /// One more unit of a need would be filled.
    Fills { need: usize },
    /// The same units would be filled, with less penalty.
    Eases {
        /// The reduction in the total penalty.
        penalty: i64,
    },
}

/// Whether paths lead from a node or to it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum PathDirection {
    From,
    To,
}

/// Shortest distances from one node, and the node through which each path leads.
#[derive(Debug)]
struct ShortestPathTree {
    far: Vec<i64>,
    through: Vec<usize>,
    seen: Vec<usize>,
}

const UNREACHABLE_DISTANCE: i64 = i64::MAX;

/// Explains a plan: its unfilled needs, its unused offers and the cost of changing it.
#[derive(Debug)]
pub struct Reasons<'m> {
    matching: &'m Matching,
    units: Vec<i64>,
    filled: Vec<i64>,
    left: Vec<i64>,
    /// The edges of each offer, then of each need, without those that were refused.
    edges: Vec<Vec<usize>>,
    price: Vec<i64>,
    /// The shortest paths from the root node, where all units end, to every node.
    from_root: ShortestPathTree,
    /// The shortest paths from every node to the root node.
    to_root: ShortestPathTree,
    search: ShortestPathTree,
}

impl ShortestPathTree {
    fn new(nodes: usize) -> Self {
        Self { far: vec![UNREACHABLE_DISTANCE; nodes], through: vec![usize::MAX; nodes], seen: Vec::new() }
    }

    fn distance(&self, node: usize) -> Option<i64> {
        self.far.get(node).copied().filter(|far| *far < UNREACHABLE_DISTANCE)
    }

    fn previous_node(&self, node: usize) -> usize {
        self.through.get(node).copied().unwrap_or(usize::MAX)
    }

    fn clear(&mut self) {
        for node in self.seen.drain(..) {
            self.far.iter_mut().skip(node).take(1).for_each(|far| *far = UNREACHABLE_DISTANCE);
        }
    }

    /// Records a path if it is shorter than the known one.
    fn record_path_if_shorter(&mut self, node: usize, far: i64, through: usize) -> bool {
        let Some((known, passed)) = self.far.get_mut(node).zip(self.through.get_mut(node)) else { return false };
        if far >= *known {
            return false;
        }
        if *known == UNREACHABLE_DISTANCE {
            self.seen.push(node);
        }
        (*known, *passed) = (far, through);
        true
    }
}

impl<'m> Reasons<'m> {
    /// Runs the two shortest-path searches that the explanations use: from the root and to the root.
    pub fn new(matching: &'m Matching) -> Self {
        let market = matching.market();
        let (offers, needs) = (market.offers.len(), market.needs.len());
        let mut edges = vec![Vec::new(); offers + needs];
        for (at, edge) in market.edges.iter().enumerate().filter(|(at, _)| matching.edge_capacity(*at) > 0) {
            for node in [edge.offer, offers + edge.need] {
                edges.iter_mut().skip(node).take(1).for_each(|own| own.push(at));
            }
        }
        let mut reasons = Self {
            matching,
            units: (0..market.edges.len()).map(|edge| matching.units(edge)).collect(),
            filled: matching.filled(),
            left: matching.left(),
            edges,
            price: matching.dual_prices(),
            from_root: ShortestPathTree::new(offers + needs + 1),
            to_root: ShortestPathTree::new(offers + needs + 1),
            search: ShortestPathTree::new(offers + needs + 1),
        };
        reasons.from_root = reasons.shortest_paths(PathDirection::From);
        reasons.to_root = reasons.shortest_paths(PathDirection::To);
        reasons
    }

    fn offer_count(&self) -> usize {
        self.left.len()
    }

    fn root_node(&self) -> usize {
        self.left.len() + self.filled.len()
    }

    fn edge(&self, edge: usize) -> Option<&Edge> {
        self.matching.market().edges.get(edge)
    }

    fn node_dual_price(&self, node: usize) -> i64 {
        self.price.get(node).copied().unwrap_or(0)
    }

    /// The cost per unit on the arc between a node and the root; `None` if the arc has no residual capacity.
    fn root_arc_unit_cost(&self, node: usize, way: PathDirection) -> Option<i64> {
        if let Some(left) = self.left.get(node) {
            return (way == PathDirection::From || *left > 0).then_some(0);
        }
        let need = node.checked_sub(self.offer_count())?;
        let filled = usize::try_from(*self.filled.get(need)?).ok()?;
        let worth = |unit: usize| self.matching.need_unit_value(need, unit);
        match way {
            PathDirection::From => worth(filled).map(|worth| -worth),
            PathDirection::To => worth(filled.checked_sub(1)?),
        }
    }

    /// Visits each residual neighbour of a node in the given direction, with the cost per unit.
    fn for_each_neighbour(
        &self,
        node: usize,
        way: PathDirection,
        without: Option<usize>,
        mut visit: impl FnMut(usize, i64),
    ) {
        let offers = self.offer_count();
        if node == self.root_node() {
            // Arcs from the root are the arcs to it, in the opposite direction.
            let back = if way == PathDirection::From { PathDirection::To } else { PathDirection::From };
            (0..node)
                .for_each(|other| self.root_arc_unit_cost(other, back).into_iter().for_each(|cost| visit(other, cost)));
            return;
        }
        self.root_arc_unit_cost(node, way).into_iter().for_each(|cost| visit(self.root_node(), cost));
        // Crossing an edge from offer to need adds a unit to the match; crossing it from need to offer removes one.
        let adds = (node < offers) == (way == PathDirection::From);
        for at in self.edges.get(node).into_iter().flatten().filter(|at| Some(**at) != without) {
            let Some((edge, units)) = self.edge(*at).zip(self.units.get(*at)) else { continue };
            let other = if node < offers { offers + edge.need } else { edge.offer };
            if adds && *units < self.matching.edge_capacity(*at) {
                visit(other, edge.penalty);
            } else if !adds && *units > 0 {
                visit(other, -edge.penalty);
            }
        }
    }

    /// Computes the cost per unit from the root to every node, or the reverse (Dijkstra 1959). No reduced cost is
    /// negative, because the plan is optimal.
    fn shortest_paths(&self, way: PathDirection) -> ShortestPathTree {
        let root = self.root_node();
        let mut far = ShortestPathTree::new(root + 1);
        let mut open = BinaryHeap::from([Reverse((0, root))]);
        far.record_path_if_shorter(root, 0, root);
        while let Some(Reverse((gone, node))) = open.pop() {
            if far.distance(node).is_none_or(|far| far < gone) {
                continue;
            }
            let through = far.previous_node(node);
            self.for_each_neighbour(node, way, None, |other, cost| {
                let (tail, head) = if way == PathDirection::From { (node, other) } else { (other, node) };
                let gone = gone + cost + self.node_dual_price(tail) - self.node_dual_price(head);
                if far.record_path_if_shorter(other, gone, if node == root { other } else { through }) {
                    open.push(Reverse((gone, other)));
                }
            });
        }
        for (node, far) in far.far.iter_mut().enumerate().filter(|(_, far)| **far < UNREACHABLE_DISTANCE) {
            let beside = self.node_dual_price(node) - self.node_dual_price(root);
            *far += if way == PathDirection::From { beside } else { -beside };
        }
        far
    }

    /// The cost per unit from the root to a node, and the root's neighbour on that path.
    fn cost_from_root(&self, node: usize) -> Option<(i64, usize)> {
        self.from_root.distance(node).map(|far| (far, self.from_root.previous_node(node)))
    }

    /// The cost per unit from a node to the root, and the root's neighbour on that path.
    fn cost_to_root(&self, node: usize) -> Option<(i64, usize)> {
        self.to_root.distance(node).map(|far| (far, self.to_root.previous_node(node)))
    }

    /// A lower bound on the cost between two nodes, by the triangle inequality with the root.
    fn cost_lower_bound(&self, start: usize, goal: usize) -> i64 {
        let to = self.to_root.distance(start).zip(self.to_root.distance(goal)).map(|(start, goal)| start - goal);
        let from = self.from_root.distance(start).zip(self.from_root.distance(goal)).map(|(start, goal)| goal - start);
        to.max(from).unwrap_or(0)
    }

    /// The cost per unit between an edge's ends without that edge: A* search (Hart, Nilsson and Raphael 1968) with the
    /// root as landmark (Goldberg and Harrelson 2005).
    fn path_cost_without_edge(&mut self, (start, goal): (usize, usize), edge: usize) -> Option<i64> {
        let root = self.root_node();
        // The path through the root is known. The root is searched like other nodes only if that path could use the
        // excluded edge.
        let (to, from) = (self.to_root.distance(start), self.from_root.distance(goal));
        let mut direct = false;
        self.for_each_neighbour(start, PathDirection::From, None, |other, cost| {
            direct |= other == goal
                && (to == self.to_root.distance(goal).map(|far| far + cost)
                    || from == self.from_root.distance(start).map(|far| far + cost));
        });
        let known = to.zip(from).filter(|_| !direct).map(|(to, from)| to + from);
        // Start with an upper bound on the cost: the path from the root to the goal, or a path through a neighbour
        // that has units left.
        let mut most = known.unwrap_or(UNREACHABLE_DISTANCE);
        if let (None, Some(to)) = (known, self.root_arc_unit_cost(start, PathDirection::From)) {
            let mut near = self.root_arc_unit_cost(goal, PathDirection::To).unwrap_or(UNREACHABLE_DISTANCE);
            self.for_each_neighbour(goal, PathDirection::To, Some(edge), |other, cost| {
                near = self.root_arc_unit_cost(other, PathDirection::To).map_or(near, |exit| near.min(exit + cost));
            });
            most = if near < UNREACHABLE_DISTANCE { to + near } else { UNREACHABLE_DISTANCE };
        }
        let mut far = std::mem::replace(&mut self.search, ShortestPathTree::new(0));
        let mut open = BinaryHeap::from([Reverse((self.cost_lower_bound(start, goal), start))]);
        far.record_path_if_shorter(start, 0, start);
        while let Some(Reverse((length, node))) = open.pop().filter(|Reverse((length, _))| *length < most) {
            let Some(gone) = far.distance(node).filter(|gone| gone + self.cost_lower_bound(node, goal) == length)
            else {
                continue;
            };
            if node == goal {
                most = gone;
                break;
            }
            if node == root && known.is_some() {
                continue;
            }
            self.for_each_neighbour(node, PathDirection::From, Some(edge), |other, cost| {
                let (gone, length) = (gone + cost, gone + cost + self.cost_lower_bound(other, goal));
                if length < most && far.record_path_if_shorter(other, gone, node) {
                    open.push(Reverse((length, other)));
                }
            });
        }
        far.clear();
        self.search = far;
        (most < UNREACHABLE_DISTANCE).then_some(most)
    }

    /// For each node, the cheapest paths from the root through two different neighbours of it, as cost and neighbour.
    fn find_two_cheapest_sources(&self) -> Vec<Vec<(i64, usize)>> {
        let root = self.root_node();
        let (mut found, mut open) = (vec![Vec::new(); root], BinaryHeap::new());
        let takes =
            |known: &Vec<(i64, usize)>, source: usize| known.len() < 2 && known.iter().all(|(_, own)| *own != source);
        self.for_each_neighbour(root, PathDirection::From, None, |node, cost| {
            open.push(Reverse((cost - self.node_dual_price(node), node, node)))
        });
        while let Some(Reverse((reduced, node, source))) = open.pop() {
            let Some(known) = found.get_mut(node).filter(|known| takes(known, source)) else { continue };
            let far = reduced + self.node_dual_price(node);
            known.push((far, source));
            self.for_each_neighbour(node, PathDirection::From, None, |other, cost| {
                if found.get(other).is_some_and(|known| takes(known, source)) {
                    open.push(Reverse((far + cost - self.node_dual_price(other), other, source)));
                }
            });
        }
        found
    }

    /// Why each need lacks units; `None` for filled needs.
    pub fn missing(&self) -> Vec<Option<Missing>> {
        let sources = std::cell::LazyCell::new(|| self.find_two_cheapest_sources());
        // The cheapest unit for a need can be its own last one, which explains nothing.
        self.explain_missing(|node| match self.cost_from_root(node)? {
            (_, from) if from == node => sources.get(node)?.iter().copied().find(|(_, from)| *from != node),
            cheapest => Some(cheapest),
        })
    }

    /// Like `missing`, but a need may be named as its own source. Results up to commit `4bc8a7e9` did so, and must recount.
    pub(crate) fn missing_with_own_source(&self) -> Vec<Option<Missing>> {
        self.explain_missing(|node| self.cost_from_root(node))
    }

    fn explain_missing(&self, find_source: impl Fn(usize) -> Option<(i64, usize)>) -> Vec<Option<Missing>> {
        let why = |(need, filled): (usize, &i64)| {
            let wanted = self.matching.market().needs.get(need)?.units;
            let node = self.offer_count() + need;
            if *filled >= wanted {
                return None;
            }
            if self.root_arc_unit_cost(node, PathDirection::From) == Some(0) {
                return Some(Missing::NoWeight);
            }
            if self.edges.get(node).is_none_or(Vec::is_empty) {
                return Some(Missing::Nobody);
            }
            let taken = find_source(node).zip(self.root_arc_unit_cost(node, PathDirection::From));
            let Some(((brought, from), worth)) = taken else { return Some(Missing::AllGiven) };
            let need = from.checked_sub(self.offer_count())?;
            Some(Missing::TakenFrom { need, change: self.matching.split_into_fairness_and_penalty(brought + worth) })
        };
        self.filled.iter().enumerate().map(why).collect()
    }

    /// Why each offer has units left; `None` for exhausted offers.
    pub fn unused(&self) -> Vec<Option<Unused>> {
        let why = |(offer, left): (usize, &i64)| {
            let own = self.edges.get(offer).filter(|_| *left > 0)?;
            if own.is_empty() {
                return Some(Unused::NoNeed);
            }
            let closer = own.iter().filter(|at| self.units.get(**at) == Some(&0)).filter_map(|at| {
                let edge = self.edge(*at)?;
                let (saved, _) = self.cost_to_root(self.offer_count() + edge.need)?;
                // If serving the need saves no cost, no lower penalty would get the offer used.
                (saved < 0).then_some((edge.penalty + saved, edge.need))
            });
            Some(closer.min().map_or(Unused::Filled, |(by, need)| Unused::Closer { need, by }))
        };
        self.left.iter().enumerate().map(why).collect()
    }

    /// The gain from one more unit of each offer; `None` if there is no gain.
    pub fn gains(&self) -> Vec<Option<Gain>> {
        let gain = |offer: usize| {
            let (cost, end) = self.cost_to_root(offer).filter(|(cost, _)| *cost < 0)?;
            Some(
                end.checked_sub(self.offer_count()).map_or(Gain::Eases { penalty: -cost }, |need| Gain::Fills { need }),
            )
        };
        (0..self.offer_count()).map(gain).collect()
    }

    /// The extra cost of the plan with one unit less on an edge that carries flow.
    pub fn without(&mut self, edge: usize) -> Option<Change> {
        let Edge { offer, need, penalty, .. } = *self.edge(edge).filter(|_| self.units.get(edge) > Some(&0))?;
        self.path_cost_without_edge((offer, self.offer_count() + need), edge)
            .map(|cost| self.matching.split_into_fairness_and_penalty(cost - penalty))
    }

    /// The extra cost of the plan with one unit more on an edge that has spare capacity.
    pub fn with(&mut self, edge: usize) -> Option<Change> {
        let room = self.matching.edge_capacity(edge);
        let Edge { offer, need, penalty, .. } = *self.edge(edge).filter(|_| self.units.get(edge) < Some(&room))?;
        self.path_cost_without_edge((self.offer_count() + need, offer), edge)
            .map(|cost| self.matching.split_into_fairness_and_penalty(cost + penalty))
    }
}
