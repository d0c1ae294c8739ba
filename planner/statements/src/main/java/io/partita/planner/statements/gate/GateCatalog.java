package io.partita.planner.statements.gate;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.gate.GatedTables;
import io.partita.engine.api.gate.GuardOwners;
import io.partita.engine.api.request.Children;
import io.partita.engine.api.request.ChildrenRequest;
import io.partita.engine.api.scope.PrefixedStore;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.constraint.PendingChange;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.constraint.TableIntent;
import io.partita.planner.catalog.constraint.TableRules;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.statements.CatalogTexts;
import io.partita.planner.statements.QueryEngine;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.session.Workers;
import io.partita.planner.writes.constraint.ClientWrites;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The tables of one prefix with their bound rules. Each use compares a table with the engine's own catalog, so no description has to
 * expire. Safe to share between threads.
 */
final class GateCatalog {

    private static final int MOST_TABLES = 4_096;

    private final ItemStore engine;
    private final ItemStore store;
    private final String prefix;
    private final InstantSource clock;
    private final Workers workers;
    private final SqlCatalog binding;
    private final Map<String, Known> known = new ConcurrentHashMap<>();

    /** @param stored the definition in the engine's catalog, just before the table was described */
    private record Known(TableDefinition stored, SqlTable table) {}

    GateCatalog(ItemStore engine, String prefix, InstantSource clock, Workers workers) {
        this.engine = engine;
        this.prefix = prefix;
        this.clock = clock;
        this.workers = workers;
        this.store = prefixed(engine);
        this.binding = new QueryEngine(store, clock, workers).catalog();
    }

    private ItemStore prefixed(ItemStore whole) {
        return PrefixedStore.of(whole, prefix);
    }

    private @Nullable SqlTable find(String name) {
        TableDefinition stored = GatedTables.find(engine, prefix + name);
        if (stored == null) {
            return null;
        }
        Known entry = known.get(name);
        if (entry == null || !entry.stored().equals(stored)) {
            if (known.size() >= MOST_TABLES) {
                forget();
            }
            entry = new Known(stored, binding.of(store.describeTable(name)));
            known.put(name, entry);
        }
        return entry.table();
    }

    /**
     * A table that can be written, or null if there is none.
     *
     * @throws UnsettledTable if it has to be {@linkplain #settle settled} first
     */
    @Nullable
    SqlTable writable(String name) {
        SqlTable table = find(name);
        if (table != null
                && (changesRows(table)
                        || table.rules().lackGuards(table.description().created())
                        || hasLostGuards(table))) {
            throw new UnsettledTable(this, table);
        } else if (table != null
                && table.rules().needGuards()
                && !GuardOwners.isGuardTable(table.rules().guards().name())) {
            throw StoreException.validation(
                    "The schema of table " + prefix + name + " names an ordinary table for its guards");
        }
        return table;
    }

    /** The table if TRUNCATE is emptying it, and otherwise null. */
    @Nullable
    SqlTable beingEmptied(String name) {
        SqlTable table = find(name);
        PendingChange change = table == null ? null : table.rules().change();
        return change != null && change.steps().truncates() ? table : null;
    }

    /** While a change only waits for its indexes, the record has the final rules already. */
    private static boolean changesRows(SqlTable table) {
        PendingChange change = table.rules().change();
        return change != null
                && change.holdsUp(TableIntent.WRITE)
                && (change.steps().addedIndexes().isEmpty()
                        || !change.steps()
                                .equals(change.steps()
                                        .onlyIndexes(change.steps().schema())));
    }

    private boolean hasLostGuards(SqlTable table) {
        return table.rules().needGuards()
                && table.rules().guards() != null
                && GatedTables.find(engine, prefix + table.rules().guards().name()) == null;
    }

    /** A table may have been replaced by one with the same definition. */
    void forget() {
        known.clear();
    }

    /** The writes of one attempt. Times without a zone count as UTC. */
    ClientWrites begin(SqlTable first, Function<String, @Nullable SqlTable> tables) {
        Execution execution = Execution.of(SessionOptions.DEFAULT);
        return new ClientWrites(
                first,
                tables,
                new CatalogTexts(binding)::defaultsOf,
                new ReadContext(store, workers, new Arguments(List.of(), clock.instant(), ZoneOffset.UTC), execution),
                binding.randomUuid().getLeastSignificantBits());
    }

    /**
     * Answers a request with stored names.
     *
     * @throws UnsettledTable if the child has to be settled first
     */
    Children children(ChildrenRequest request) {
        if (!request.table().startsWith(prefix) || !request.parent().startsWith(prefix)) {
            return Children.NONE;
        }
        SqlTable parent = find(request.parent().substring(prefix.length()));
        SqlTable child = writable(request.table().substring(prefix.length()));
        return parent == null || child == null
                ? Children.NONE
                : begin(parent, this::find).children(child, parent, request.key());
    }

    /** The parents of a table that know of its foreign keys, or are gone. Only a user with rights on a parent can tell it. */
    Set<String> agreedParents(SqlTable child) {
        return child.rules().all(TableConstraint.ForeignKey.class).stream()
                .map(TableConstraint.ForeignKey::parent)
                .filter(name -> {
                    SqlTable parent = find(name);
                    return parent == null
                            || name.equals(child.name())
                            || parent.rules().referrers().contains(child.name());
                })
                .collect(Collectors.toSet());
    }

    /** @param marked the stored names of the further tables that it may change */
    private QueryEngine confinedTo(SqlTable table, Set<String> marked) {
        Set<String> parents = agreedParents(table).stream().map(prefix::concat).collect(Collectors.toSet());
        Set<String> own = Stream.concat(Stream.of(prefix + table.name()), marked.stream())
                .map(GuardOwners::original)
                .collect(Collectors.toSet());
        return new QueryEngine(prefixed(new ConfinedStore(engine, prefix, own, parents)));
    }

    /** Ends a change whose lease has expired. A journal reaches the tables that bear its mark. */
    void recover(String name, PendingChange expired, Execution execution) {
        SqlTable table = find(name);
        if (table == null) {
            return;
        }
        Set<String> marked = engine.catalogWatch().tables().stream()
                .filter(each -> name.equals(each.schema().journal())
                        && GatedTables.prefix(each).equals(prefix))
                .map(TableDefinition::name)
                .collect(Collectors.toSet());
        try (QueryEngine confined = confinedTo(table, marked)) {
            confined.recovery(execution).end(name, expired);
        }
    }

    /** Waits for the change of a table, finishes it if its owner has died, and builds missing guards. */
    void settle(SqlTable table) {
        try (QueryEngine confined = confinedTo(table, Set.of())) {
            SqlCatalog catalog = confined.catalog();
            if (table.rules().change() == null
                    && !table.rules().lackGuards(table.description().created())) {
                catalog.disownIfGuardsAreLost(table);
            }
            if (catalog.hasTable(table.name())) {
                catalog.settled(catalog.table(table.name()), TableIntent.WRITE, SessionOptions.DEFAULT);
            }
        } catch (QueryException failure) {
            if (failure.code() == QueryErrorCode.LOCK_NOT_AVAILABLE) {
                throw busy(table);
            } else if (!failure.isDenial()) {
                throw failure;
            }
            leaveToSql(table.name());
        }
    }

    /** Guards that the next SQL write is going to build need not be kept until then. */
    private void leaveToSql(String name) {
        SqlTable table = find(name);
        if (table == null) {
            return;
        } else if (table.rules().change() != null
                || GatedTables.isStrict(table.definition())
                || !table.rules().lackGuards(table.description().created())) {
            throw StoreException.validation(
                    "The table " + prefix + name
                            + " was restored, or its ALTER TABLE was interrupted, and other tables have to follow; run CHECK TABLE on it, and write again");
        }
        TableDescription whole = table.description();
        TableRules keys = new TableRules(
                List.of(),
                table.rules().packed(),
                List.of(),
                table.rules().declarations(),
                List.of(),
                List.of(),
                0,
                table.rules().childVersion(),
                null,
                null);
        SqlTable withKeys = binding.of(new TableDescription(
                table.definition().withSchema(keys.in(table.definition().schema())),
                whole.status(),
                whole.version(),
                whole.created(),
                whole.size(),
                whole.indexes(),
                whole.schemaStatus()));
        known.computeIfPresent(name, (same, entry) -> new Known(entry.stored(), withKeys));
    }

    /** The refusal of a write that cannot wait for a change. SDKs send such a write again. */
    StoreException busy(SqlTable table) {
        return new StoreException(
                ErrorCode.THROTTLED,
                "ALTER TABLE is changing the table " + prefix + table.name() + "; write again when it has ended");
    }
}
