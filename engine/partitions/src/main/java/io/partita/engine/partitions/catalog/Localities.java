package io.partita.engine.partitions.catalog;

import io.partita.engine.api.draft.ForkName;
import io.partita.engine.api.gate.ForeignTimes;
import io.partita.engine.api.gate.GuardOwners;
import io.partita.engine.api.scope.Databases;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.PlacementOption;
import io.partita.engine.api.table.TableDefinition;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Says where the tables of a catalog belong. Every replica of the metadata set comes to the same answer. Immutable. */
public final class Localities {

    private final List<Table> tables;

    /** The replica sets with colocated tables, by database. There is one, unless it is being retired. */
    private final Map<String, Set<Integer>> homes = new TreeMap<>();

    private final Set<String> overloaded = new HashSet<>();
    private final Set<Integer> hosts = new TreeSet<>();

    /** The tables by the names of their guard tables. */
    private final Map<String, Table> guardOwners = new HashMap<>();

    Localities(Collection<Table> all) {
        this.tables = List.copyOf(all);
        for (Table table : tables) {
            String database = Databases.ofTable(table.name());
            if (table.locality().isColocated()) {
                homes.computeIfAbsent(database, first -> new TreeSet<>())
                        .add(table.locality().home());
            } else if (table.locality().cause() == Locality.Cause.LOAD) {
                overloaded.add(database);
            }
            hosts.addAll(table.partitions().keepers());
            String guards = GuardOwners.guardsOf(table.definition(), table.created());
            if (guards != null) {
                guardOwners.putIfAbsent(guards, table);
            }
        }
    }

    /** The replica sets that have rows, or are getting some. */
    public Set<Integer> hosts() {
        return Collections.unmodifiableSet(hosts);
    }

    /** How many databases have their colocated tables in a replica set. */
    public long databasesIn(int replicaSetId) {
        return homes.values().stream()
                .filter(sets -> sets.contains(replicaSetId))
                .count();
    }

    /** The replica set at whose leader the statements on a table's database should run. There is none once that has been too much for one node. */
    public Optional<Integer> ofSessions(String table) {
        String database = Databases.ofTable(table);
        Set<Integer> sets = overloaded.contains(database) ? null : homes.get(database);
        return sets == null ? Optional.empty() : Optional.of(sets.iterator().next());
    }

    /**
     * Where a new table belongs.
     *
     * @param open the replica sets that take partitions */
    public Locality ofNew(TableDefinition table, Placement open) {
        String name = ForkName.tableOf(table.name());
        String main = GuardOwners.isGuardTable(name) ? GuardOwners.namesake(name) : GuardOwners.original(name);
        // Guards and the copy for a change of the key lie where their table does.
        Optional<Table> model = main.equals(name)
                ? Optional.empty()
                : tables.stream()
                        .filter(other -> ForkName.tableOf(other.name()).equals(main))
                        .max(Comparator.comparingInt(Table::id));
        return model.map(other -> wanted(other, open)).orElseGet(() -> wanted(table, usual(table, open), open));
    }

    /** Where an existing table belongs, after a change of its option, of its main table, or of the replica sets. */
    public Locality wanted(Table table, Placement open) {
        Table main = mainOf(table);
        boolean wasAsked = main.locality().cause() == Locality.Cause.OPTION && !GuardOwners.isGuardTable(main.name());
        return wanted(main.definition(), wasAsked ? usual(main.definition(), open) : main.locality(), open);
    }

    /** The table that has these guards, or else the table itself. */
    public Table mainOf(Table table) {
        return guardOwners.getOrDefault(table.name(), table);
    }

    private Locality wanted(TableDefinition table, Locality withoutOption, Placement open) {
        return switch (PlacementOption.of(table)) {
            case COLOCATED -> new Locality(home(table, open), Locality.Cause.OPTION);
            case SPREAD -> Locality.spread(Locality.Cause.OPTION);
            case AUTO ->
                withoutOption.isColocated() ? new Locality(home(table, open), withoutOption.cause()) : withoutOption;
        };
    }

    private Locality usual(TableDefinition table, Placement open) {
        boolean isOfSql = "sql".equals(table.tags().get(ForeignTimes.KIND_OPTION))
                || table.name().endsWith(SystemTable.SEQUENCES.tableName())
                || table.name().endsWith(SystemTable.ROW_LOCKS.tableName());
        return isOfSql ? new Locality(home(table, open), Locality.Cause.NEW) : Locality.NONE;
    }

    private int home(TableDefinition table, Placement open) {
        return homes.getOrDefault(Databases.ofTable(table.name()), Set.of()).stream()
                .filter(open.sets()::contains)
                .findFirst()
                .orElseGet(() -> Collections.min(open.sets(), Comparator.comparingLong(this::databasesIn)));
    }
}
