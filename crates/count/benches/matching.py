"""Times OR-tools on a list of offers and needs from standard input: seconds of processor time and the cost as JSON, for the ratios of `matching.rs`."""

import json
import sys
import time

from ortools.graph.python import min_cost_flow

lines = sys.stdin.read().split("\n")
numbers = [[int(n) for n in line.split()] for line in lines if line.strip()]
(offers, needs, _), units, wanted, weights = numbers[:4]
sink, root = offers + needs, offers + needs + 1
flow = min_cost_flow.SimpleMinCostFlow()
for offer, need, limit, penalty in numbers[4:]:
    flow.add_arc_with_capacity_and_unit_cost(offer, offers + need, limit, penalty)
for need, (many, weight) in enumerate(zip(wanted, weights, strict=True)):
    for x in range(1, many + 1):
        worth = 24 * weight * (2 * (many - x) + 1) // many
        flow.add_arc_with_capacity_and_unit_cost(offers + need, sink, 1, -(10**7) * worth)
for offer, many in enumerate(units):
    flow.add_arc_with_capacity_and_unit_cost(root, offer, many, 0)
# What is not given goes this way.
flow.add_arc_with_capacity_and_unit_cost(root, sink, sum(units), 0)
flow.set_node_supply(root, sum(units))
flow.set_node_supply(sink, -sum(units))
began = time.process_time()
status = flow.solve()
took = time.process_time() - began
print(json.dumps({"seconds": took, "cost": flow.optimal_cost() if status == flow.OPTIMAL else None}))
