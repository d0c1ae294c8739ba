package io.partita.engine.api.capacity;

import java.util.List;

/**
 * A node of a cluster, as another node sees it.
 *
 * @param address at which the other nodes reach it
 * @param leads the replica sets that it says it leads
 * @param follows the other replica sets of which it is a member
 * @param problem empty if it answers and all its replicas run
 */
public record NodeReport(
        String name,
        String zone,
        String state,
        String address,
        List<Integer> leads,
        List<Integer> follows,
        String problem) {}
