/** The nodes of a cluster, and the replicas and the leader of each replica set. */
import { post } from "../common/api.js";
import { el, message } from "../common/dom.js";
import { grid } from "../common/grid.js";

/** @typedef {{node: string, zone: string, state: string, address: string, answers: boolean, leads: number[]}} ClusterNode */
/** @typedef {{set: number, state: string, leader: string, partitions: unknown, members: {node: string, failure?: string}[]}} ReplicaSet */

export async function nodes() {
  /** @type {{nodes?: ClusterNode[], sets: ReplicaSet[], warnings: string[]}} */
  const cluster = await post("cluster");
  if (!cluster.nodes) {
    return [el("p", "faint", "For the nodes of a cluster, start partita workbench with --at HOST:PORT, as for partita cluster status.")];
  }
  const state = (/** @type {ClusterNode} */ node) =>
    el("span", `badge ${node.answers ? "done" : "error"}`, node.answers ? node.state : `${node.state}, does not answer`);
  const replicas = (/** @type {ReplicaSet} */ set) =>
    el(
      "span",
      "row",
      set.members.map(({ node, failure }) =>
        el(
          "span",
          `badge ${failure ? "error" : node === set.leader ? "query" : "faint"}`,
          node + (failure ? `: ${failure}` : node === set.leader ? " leads" : ""),
        ),
      ),
    );
  return [
    ...cluster.warnings.map((warning) => message("warning", warning)),
    grid(
      ["Node", "Zone", "State", "Address", "Leads sets"],
      cluster.nodes.map((node) => [node.node, node.zone, state(node), node.address, node.leads.join(", ")]),
    ),
    grid(
      ["Replica set", "State", "Replicas", "Partitions"],
      cluster.sets.map((set) => [String(set.set), set.state, replicas(set), String(set.partitions)]),
    ),
  ];
}
