package io.partita.engine.partitions.catalog;

import io.partita.engine.api.billing.CapacityRules;
import io.partita.engine.api.table.ConversionHistory;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableSchema;
import io.partita.engine.api.table.TableSettings;
import io.partita.engine.partitions.keyspace.Keyspace;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes the catalogs that follow the steps of a draft. The caller has checked that a step is allowed. */
public record ForkChanges(Catalog catalog) {

    private long nextVersion() {
        return catalog.version() + 1;
    }

    /** With a fork whose partitions lie beside those of its source. */
    public Catalog forked(Table source, String name) {
        return catalog.withRenumbered(source, List.of(), copy -> {
            Map<Integer, List<Integer>> layers = new TreeMap<>();
            for (int i = 0; i < copy.keyspaces().size(); i++) {
                int own = copy.keyspaces().get(i).id();
                List<Integer> below =
                        source.forkState().of(source.keyspaces().get(i).id());
                layers.put(own, Stream.concat(Stream.of(own), below.stream()).toList());
            }
            return copy.with(copy.definition().withName(name), true, nextVersion())
                    .with(RecoveryPeriod.NONE, nextVersion())
                    .with(new ForkState(source.id(), layers, "", "", 0), nextVersion());
        });
    }

    /** The id of the table from which a fork stems, through any other forks; 0 for a new table. That table may be gone. */
    public int originOf(Table fork) {
        int id = fork.id();
        for (Table each = fork; each != null && each.isFork(); each = catalog.table(id)) {
            id = each.forkState().source();
        }
        return id;
    }

    /** Whether all layers of a fork are still there, and its indexes are filled. */
    public boolean isWhole(Table fork) {
        return !fork.forkState().isFolding()
                && fork.indexes().stream().allMatch(index -> index.status() == TableDescription.Status.ACTIVE)
                && fork.keyspaces().stream()
                        .flatMap(keyspace -> fork.forkState().of(keyspace.id()).stream())
                        .allMatch(layer -> catalog.partitionsOf(layer) != null);
    }

    /** With a source that has all that its fork has. */
    public Catalog merged(Table fork, Table source) {
        ForkState state = new ForkState(source.forkState().source(), Map.of(), fork.draft(), "", 0);
        return catalog.with(
                List.of(source), List.of(lowered(fork, 1, fork.definition().withName(source.name()), fork, state)));
    }

    /** With tables that wait for a verdict, each under the name that it keeps from other tables. */
    public Catalog closed(String draft, Map<Table, String> names) {
        return catalog.with(
                List.of(),
                names.entrySet().stream()
                        .map(each -> each.getKey()
                                .with(each.getKey().forkState().closed(draft, each.getValue()), nextVersion()))
                        .toList());
    }

    /** With the closed forks of a draft in the place of its closed tables. */
    public Catalog published(String draft, long commitTime) {
        List<Table> closed = catalog.forks().closed(draft);
        List<Table> origins = new ArrayList<>();
        List<Table> successors = new ArrayList<>();
        for (Table fork : closed.stream().filter(Table::isFork).toList()) {
            Table origin = catalog.table(originOf(fork));
            Optional.ofNullable(origin).ifPresent(origins::add);
            // The fork stays until it is folded, and must not be published again if its table is dropped meanwhile.
            successors.add(fork.with(fork.forkState().publishedAt(commitTime), nextVersion()));
            successors.add(lowered(
                    fork,
                    Integer.MAX_VALUE,
                    definitionOf(fork, origin, commitTime),
                    Objects.requireNonNullElse(origin, fork),
                    new ForkState(0, Map.of(), draft, "", commitTime)));
        }
        Catalog next = catalog.with(origins, successors);
        for (Table table : closed) {
            next = table.isFork() || origins.contains(table) ? next : next.withDropped(table);
        }
        return next;
    }

    /** Other clients may have changed the settings and tags of the origin. A restore applies the new conversions from the commit time on. */
    private static TableDefinition definitionOf(Table fork, @Nullable Table origin, long commitTime) {
        TableDefinition own = fork.definition().withName(fork.forkState().future());
        if (origin == null) {
            return own;
        }
        ConversionHistory conversions = origin.conversions();
        for (ConversionHistory.Dated later : fork.conversions().after(conversions.generation())) {
            conversions = conversions.and(later.conversion(), Instant.EPOCH.plus(commitTime, ChronoUnit.MICROS));
        }
        TableSettings settings =
                origin.definition().settings().withConversions(conversions).withVectorIndexes(own.vectorIndexes());
        for (Index index : origin.globalIndexes()) {
            settings = fork.index(index.name()) == null ? CapacityRules.withoutIndex(settings, index.name()) : settings;
        }
        return own.with(own.schema(), TableSchema.otherTags(origin.definition().tags()))
                .withSettings(settings);
    }

    /**
     * Returns a table that reads what a fork reads, under the ids that lie some layers further down.
     *
     * @param keeper gives the creation time, the time to live and the history
     */
    private Table lowered(Table fork, int depth, TableDefinition definition, Table keeper, ForkState state) {
        Map<Integer, Integer> ids = new HashMap<>();
        Map<Integer, List<Integer>> layers = new TreeMap<>();
        for (Keyspace keyspace : fork.keyspaces()) {
            List<Integer> all = fork.forkState().of(keyspace.id());
            int id = all.get(Math.min(depth, all.size() - 1));
            ids.put(keyspace.id(), id);
            if (all.size() > 1) {
                layers.put(id, all);
            }
        }
        Table.Revision revision = new Table.Revision(
                keeper.created(),
                nextVersion(),
                Table.SchemaRecord.of(definition),
                keeper.timeToLive(),
                keeper.recovery(),
                new ForkState(state.source(), layers, state.draft(), "", state.commitTime()),
                fork.locality());
        return new Table(
                ids.get(fork.id()),
                definition,
                revision,
                partitionsOf(ids.get(fork.id())),
                fork.indexes().stream()
                        .map(index -> Index.of(
                                ids.get(index.id()),
                                index.definition(),
                                index.status(),
                                definition.key(),
                                partitionsOf(ids.get(index.id()))))
                        .toList());
    }

    private PartitionMap partitionsOf(int keyspace) {
        return Objects.requireNonNull(catalog.partitionsOf(keyspace));
    }

    /** Without some forks, and with tables that no longer wait for them. */
    public Catalog ended(List<Table> forks, List<Table> released) {
        return catalog.with(
                forks,
                released.stream()
                        .map(table -> table.with(table.forkState().released(), nextVersion()))
                        .toList());
    }
}
