package io.partita.engine.cluster.administration;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.CatalogCommand.AdoptTable;
import io.partita.engine.partitions.command.CatalogCommand.ForgetTable;
import io.partita.engine.partitions.command.CatalogCommand.RenewTable;
import io.partita.engine.partitions.command.CatalogCommand.ReportCopies;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.metadata.ClusterState;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Gives every replica set the copies of the tables whose partitions it hosts. Messages may arrive late, twice and in
 * any order, because a set takes only newer copies. So several nodes can do this at once, and each can stop at any
 * point. Safe for any number of threads.
 *
 * <p>A set forgets a copy only after it has taken the newer ones. A fork keeps writers from its source, so its successor has to be there first.
 */
public final class Adoption {
    private static final int ATTEMPTS = 3;

    private final ReplicaSets sets;

    public Adoption(ReplicaSets sets) {
        this.sets = sets;
    }

    /**
     * Sends what has changed from one catalog to a later one; returns when all sets that the change concerns have it.
     *
     * @throws StoreException UNKNOWN_OUTCOME if a set has not answered; {@link #reconcile} makes up for it later
     */
    public void spread(Catalog before, Catalog after) {
        Map<Integer, List<Command>> commands = new LinkedHashMap<>();
        Map<Integer, List<Command>> afterwards = new LinkedHashMap<>();
        Set<Integer> ids = new TreeSet<>();
        before.tables().forEach(table -> ids.add(table.id()));
        after.tables().forEach(table -> ids.add(table.id()));
        for (int id : ids) {
            Table old = before.table(id);
            Table now = after.table(id);
            if (old == null || now == null || old.version() != now.version()) {
                for (int replicaSetId : concerned(old, now)) {
                    Command command = command(id, now, after, replicaSetId);
                    (command instanceof ForgetTable ? afterwards : commands)
                            .computeIfAbsent(replicaSetId, any -> new ArrayList<>())
                            .add(command);
                }
            }
        }
        sendAll(commands);
        sendAll(afterwards);
    }

    /** The same for one table, which the sets may have already. */
    public void spread(Table table) {
        Map<Integer, List<Command>> commands = new LinkedHashMap<>();
        concerned(null, table).forEach(replicaSetId -> commands.put(replicaSetId, List.of(new AdoptTable(table))));
        sendAll(commands);
    }

    private static Set<Integer> concerned(@Nullable Table old, @Nullable Table now) {
        Set<Integer> concerned = new TreeSet<>();
        for (Table table : new @Nullable Table[] {old, now}) {
            if (table != null) {
                concerned.addAll(table.allReplicaSetIds());
            }
        }
        concerned.remove(ClusterState.METADATA_SET_ID);
        return concerned;
    }

    private static Command command(int id, @Nullable Table table, Catalog catalog, int replicaSetId) {
        return table != null && table.allReplicaSetIds().contains(replicaSetId)
                ? new AdoptTable(table)
                : new ForgetTable(id, catalog.version());
    }

    /** Sends all requests before it waits for the first answer. */
    private void sendAll(Map<Integer, List<Command>> commands) {
        Map<Integer, List<Pending<Result>>> proposals = new HashMap<>();
        commands.forEach((replicaSetId, list) -> proposals.put(replicaSetId, propose(replicaSetId, list)));
        for (Map.Entry<Integer, List<Command>> each : commands.entrySet()) {
            int replicaSetId = each.getKey();
            try {
                await(replicaSetId, each.getValue(), proposals.getOrDefault(replicaSetId, List.of()));
            } catch (StoreException e) {
                throw new StoreException(
                        ErrorCode.UNKNOWN_OUTCOME,
                        "The change has been made, but replica set " + replicaSetId
                                + " has not confirmed it yet: "
                                + e.getMessage(),
                        e);
            }
        }
    }

    private List<Pending<Result>> propose(int replicaSetId, List<Command> commands) {
        try {
            return sets.set(replicaSetId).propose(commands);
        } catch (StoreException notKnown) {
            Pending<Result> failed = Pending.failed(notKnown);
            return commands.stream().map(command -> failed).toList();
        }
    }

    private void await(int replicaSetId, List<Command> commands, List<Pending<Result>> proposals) {
        for (int i = 0; i < commands.size(); i++) {
            await(replicaSetId, commands.get(i), proposals.get(i));
        }
    }

    /** After an unknown outcome the same is sent again; a set ignores what it has. */
    private Result await(int replicaSetId, Command command, Pending<Result> first) {
        Pending<Result> proposal = first;
        for (int attempt = 1; ; attempt++) {
            try {
                return proposal.get();
            } catch (StoreException e) {
                boolean again = e.code() == ErrorCode.UNAVAILABLE || e.code() == ErrorCode.UNKNOWN_OUTCOME;
                if (!again || attempt == ATTEMPTS) {
                    throw e;
                }
            }
            proposal = propose(replicaSetId, List.of(command)).get(0);
        }
    }

    private Result send(int replicaSetId, Command command) {
        return await(
                replicaSetId, command, propose(replicaSetId, List.of(command)).get(0));
    }

    /**
     * Compares the copies that a set has with the catalog, and sends what it lacks and what it has too much.
     *
     * @param catalog with every change that was made before the call
     * @return whether there was a difference; if so there may still be one
     * @throws StoreException if the set does not answer
     */
    public boolean reconcile(int replicaSetId, Catalog catalog) {
        Result.Copies copies = (Result.Copies) send(replicaSetId, new ReportCopies());
        List<Command> commands = new ArrayList<>();
        for (Table table : catalog.tables()) {
            Long version = copies.versions().get(table.id());
            boolean lacking = version == null || version < table.version();
            if (lacking && table.allReplicaSetIds().contains(replicaSetId)) {
                if (version == null && table.version() <= copies.floor()) {
                    // As it is it comes too late for this set.
                    send(ClusterState.METADATA_SET_ID, new RenewTable(table.id()));
                    return true;
                }
                commands.add(new AdoptTable(table));
            }
        }
        List<Command> afterwards = new ArrayList<>();
        for (Map.Entry<Integer, Long> copy : copies.versions().entrySet()) {
            Table table = catalog.table(copy.getKey());
            boolean unknown = table == null || !table.allReplicaSetIds().contains(replicaSetId);
            if (unknown && copy.getValue() <= catalog.version()) {
                afterwards.add(new ForgetTable(copy.getKey(), catalog.version()));
            }
        }
        await(replicaSetId, commands, commands.isEmpty() ? List.of() : propose(replicaSetId, commands));
        await(replicaSetId, afterwards, afterwards.isEmpty() ? List.of() : propose(replicaSetId, afterwards));
        return !commands.isEmpty() || !afterwards.isEmpty();
    }
}
