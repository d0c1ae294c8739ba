/** The nodes of a cluster, and the replicas and the leader of each replica set. */
import { listing } from "../common/api.js";
import { el } from "../common/dom.js";
import { grid } from "../common/grid.js";

/** @param {string} list */
const ids = (list) => (list ? list.split(", ").map(Number) : []);

export async function nodes() {
  const all = await listing("SHOW NODES");
  if (all.length === 0) {
    return [el("p", "faint", "This database is one process. A cluster shows its nodes, replicas and leaders here.")];
  }
  const state = (/** @type {Record<string, string>} */ node) =>
    el("span", `badge ${node.problem ? "error" : "done"}`, node.problem ? `${node.state}, ${node.problem}` : node.state);
  const replicas = (/** @type {number} */ set) => {
    const leaders = all.filter((node) => ids(node.leads).includes(set));
    return el(
      "span",
      "row",
      leaders.length === 0 && el("span", "badge error", "no leader"),
      leaders.map((node) => el("span", "badge query", `${node.node} leads`)),
      all
        .filter((node) => ids(node.follows).includes(set))
        .map((node) => el("span", `badge ${node.problem ? "error" : "faint"}`, node.node)),
    );
  };
  const sets = [...new Set(all.flatMap((node) => [...ids(node.leads), ...ids(node.follows)]))].sort((a, b) => a - b);
  return [
    grid(
      ["Node", "Zone", "State", "Address", "Leads sets"],
      all.map((node) => [node.node, node.zone, state(node), node.address, node.leads]),
    ),
    grid(
      ["Replica set", "Replicas"],
      sets.map((set) => [String(set), replicas(set)]),
    ),
  ];
}
