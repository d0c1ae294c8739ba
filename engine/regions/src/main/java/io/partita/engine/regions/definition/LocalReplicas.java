package io.partita.engine.regions.definition;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.Replication;
import io.partita.engine.api.table.SchemaAttempts;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableSchema;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.CatalogCommand;
import io.partita.engine.partitions.load.job.EngineParts;
import io.partita.engine.partitions.routing.RoutedStore;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the catalog of a region in step with the members of its global tables: it creates and drops replicas, and
 * notices one that a client has dropped. Every step can be repeated. Safe for any number of threads, on any node.
 */
public final class LocalReplicas {
    private static final System.Logger LOG = System.getLogger(LocalReplicas.class.getName());

    private final EngineParts engine;
    private final RoutedStore store;
    private final GlobalTables records;
    private final String here;

    public LocalReplicas(EngineParts engine, RoutedStore store, GlobalTables records, String here) {
        this.engine = engine;
        this.store = store;
        this.records = records;
        this.here = here;
    }

    /** The local replica of a global table, or null. */
    public @Nullable Table replica(String name, String id) {
        Table table = engine.catalog().refreshed().table(name);
        return table != null
                        && table.replication().isGlobal()
                        && table.replication().id().equals(id)
                ? table
                : null;
    }

    /** Makes a table global, with one change of the catalog. The stream must be on. */
    public void found(Table table, String id, String other) {
        TableDefinition definition = table.definition();
        replace(
                table,
                new Replication(id, here, Map.of(other, TableDescription.Status.CREATING)),
                IdentityRanges.with(
                        definition.schema(), IdentityRanges.own(definition), IdentityRanges.last(definition) + 1));
    }

    private void replace(Table table, Replication replication, TableSchema schema) {
        TableDefinition next = table.definition()
                .withSchema(schema)
                .withSettings(table.definition().settings().withReplication(replication));
        if (!next.equals(table.definition())) {
            engine.changes().make(new CatalogCommand.AlterTable(table.name(), table.version(), next));
        }
    }

    /** The record of a global table. A founder has none at first, and writes it now. */
    public GlobalTable record(Table table) {
        return records.change(table.name(), table.replication().id(), global -> {
            if (!global.shared().equals(SharedDefinition.EMPTY)) {
                return global;
            }
            long own = IdentityRanges.own(table.definition());
            SharedDefinition shared = SharedDefinition.EMPTY
                    .with(SharedParts.BASE, SharedParts.base(table), here)
                    .with(SharedParts.held(here), AttributeValue.of(own), here)
                    .withMember(here, own, here)
                    .withMember(
                            table.replication().others().keySet().iterator().next(),
                            Math.max(own + 1, IdentityRanges.last(table.definition())),
                            here);
            return DefinitionSync.withLocalChanges(global.with(shared, here).holding(own), table, here);
        });
    }

    /** The record with the billing and the units that the table has now, for the next region that joins. */
    public GlobalTable offered(Table table) {
        return records.change(
                table.name(),
                record(table).id(),
                global ->
                        global.with(global.shared().withValue(SharedParts.BASE, SharedParts.base(table), here), here));
    }

    /** Does what the members of a table ask for here, and returns the replica if there is one afterwards. */
    public @Nullable Table follow(String name, String id) {
        return SchemaAttempts.repeat(() -> {
            Table table = replica(name, id);
            GlobalTable global = table == null ? records.find(name, id) : record(table);
            if (global == null) {
                return null;
            } else if (table == null) {
                createOrLeave(global);
            } else {
                adjust(table, global);
            }
            return replica(name, id);
        });
    }

    private void createOrLeave(GlobalTable global) {
        Long number = global.shared().members().get(here);
        if (number == null || replica(global.name(), global.id()) != null) {
            return;
        } else if (global.held() == number || global.shared().members().size() == 1) {
            leave(global);
        } else if (hasLostNumbers(global, number)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "This region has lost table {0} with the sequence of its identity column, and leaves it; run ALTER TABLE {0} ADD REPLICA ''{1}'' in another region",
                    global.name(),
                    here);
            leave(global);
        } else {
            GlobalTable wanted = records.change(
                    global.name(),
                    global.id(),
                    now -> DefinitionSync.expecting(announcing(now, number).withSeen(new TreeMap<>()), Map.of()));
            store.createReplica(SharedParts.table(wanted, number), replication(global, Replication.NONE));
            List<String> created = wanted.seen().keySet().stream()
                    .filter(part -> !part.equals(SharedParts.EXPIRY))
                    .toList();
            GlobalTable unused = records.change(
                    global.name(),
                    global.id(),
                    now -> DefinitionSync.applied(now, wanted.shared(), created).holding(number));
        }
    }

    private GlobalTable announcing(GlobalTable global, long number) {
        return global.with(global.shared().withValue(SharedParts.held(here), AttributeValue.of(number), here), here);
    }

    /** Whether the others know of a table here that the record knows nothing of, and whose range would begin again. */
    private boolean hasLostNumbers(GlobalTable global, long number) {
        return global.seen().isEmpty()
                && AttributeValue.of(number).equals(global.shared().value(SharedParts.held(here)))
                && SharedParts.table(global, number).schema().hasIdentity();
    }

    private void hold(GlobalTable global, long number) {
        if (global.held() != number) {
            GlobalTable unused = records.change(global.name(), global.id(), now -> now.holding(number));
        }
    }

    private void leave(GlobalTable global) {
        GlobalTable unused = records.change(
                global.name(), global.id(), now -> now.with(now.shared().withoutMember(here, here), here));
    }

    private void adjust(Table table, GlobalTable global) {
        SharedDefinition shared = global.shared();
        Long number = shared.members().get(here);
        TableSchema schema = table.definition().schema();
        if (shared.wasRemoved(here) && !table.definition().settings().deletionProtected()) {
            store.deleteTable(table.name());
        } else if (number == null || shared.members().size() == 1) {
            replace(table, Replication.NONE, schema);
            leave(global);
        } else {
            hold(global, number);
            replace(
                    table,
                    replication(global, table.replication()),
                    schema.isChanging() ? schema : IdentityRanges.with(schema, number, shared.lastNumber()));
        }
    }

    private Replication replication(GlobalTable global, Replication before) {
        Map<String, TableDescription.Status> others = new TreeMap<>();
        global.shared()
                .members()
                .keySet()
                .forEach(region ->
                        others.put(region, before.others().getOrDefault(region, TableDescription.Status.CREATING)));
        others.remove(here);
        return new Replication(global.id(), here, others);
    }

    /** Notes in the catalog that another region has the items of this one. */
    public void activate(Table known, String region) {
        SchemaAttempts.repeat(() -> {
            Table table = replica(known.name(), known.replication().id());
            if (table != null) {
                Map<String, TableDescription.Status> others =
                        new TreeMap<>(table.replication().others());
                others.replace(region, TableDescription.Status.ACTIVE);
                replace(
                        table,
                        new Replication(table.replication().id(), here, others),
                        table.definition().schema());
            }
            return region;
        });
    }

    /** Returns when every replica set of a table knows that it is global, and so records the origins of its writes. */
    public void settle(Table known) {
        SchemaAttempts.repeat(() -> {
            Table table = replica(known.name(), known.replication().id());
            if (table != null) {
                engine.changes().make(new CatalogCommand.AlterTable(table.name(), table.version(), table.definition()));
            }
            return known;
        });
    }
}
