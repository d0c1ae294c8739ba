package io.partita.planner.writes.schema.change;

import io.partita.engine.api.background.WriteBehind;
import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.table.ColumnTags;
import io.partita.engine.api.table.Fence;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.SchemaAttempts;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSchema;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.column.ColumnRules;
import io.partita.planner.catalog.constraint.PendingChange;
import io.partita.planner.catalog.constraint.PendingChange.Steps;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.constraint.TableIntent;
import io.partita.planner.catalog.constraint.TableRules;
import io.partita.planner.catalog.table.AlteredColumns;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.FilledColumns;
import io.partita.planner.catalog.table.MixedTimes;
import io.partita.planner.catalog.table.SchemaKinship;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableKeys;
import io.partita.planner.catalog.table.TableTraits;
import io.partita.planner.plans.CapacityPlan;
import io.partita.planner.plans.Plan;
import io.partita.planner.plans.RowRewrite;
import io.partita.planner.plans.TableSwitches;
import io.partita.planner.queries.HiddenAttributes;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.row.Hidden;
import io.partita.planner.values.session.Execution;
import io.partita.planner.writes.constraint.ConstraintErrors;
import io.partita.planner.writes.lock.TransactionLocks;
import io.partita.planner.writes.send.WriteKeys;
import io.partita.planner.writes.statement.RowSource;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The definitions that concern the rows or the relatives of a table. For one execution; failures of the store are the caller's to translate. */
public final class TableChanges {
    /** The most violations that CHECK TABLE lists. */
    public static final int MOST_VIOLATIONS = 1_000;

    private final ChangeContext context;
    private final Settling settling;
    private final Completion completion;
    private final ChangeOutcome outcome;

    /** A constraint or a NOT NULL column, and what is wrong with a row. */
    public record Violation(String rule, String message) {}

    public TableChanges(
            SqlCatalog catalog,
            InstantSource clock,
            ReadContext reads,
            Supplier<TransactionLocks> owners,
            Journals journals) {
        this.context = new ChangeContext(catalog, clock, reads, new OpenWriters(owners, reads), journals);
        this.settling = new Settling(context);
        this.completion = settling.completion();
        this.outcome = new ChangeOutcome(settling);
    }

    /** Does what {@link TableUpkeep#settle} says. */
    public void settle(String name, TableIntent intent) {
        SchemaAttempts.repeat(() -> {
            SqlTable table = settling.idle(name, intent);
            return table != null
                            && intent != TableIntent.READ
                            && table.rules().lackGuards(table.description().created())
                    ? rebuild(table.rules().change() == null ? table : existing(name), false)
                    : List.<Violation>of();
        });
    }

    /** Builds the guards and hidden attributes of a table again, and lists the rows that break its constraints. */
    public List<Violation> check(String name) {
        try {
            return SchemaAttempts.repeat(() -> rebuild(new TimeSurvey(context).run(existing(name)), true));
        } finally {
            releaseLocks();
        }
    }

    /** Ends the locks that a definition has taken against open transactions. */
    public void releaseLocks() {
        context.writers().release();
    }

    /** The table as the store has it now, or null. Unlike the catalog, this does not try to recover a missing table. */
    public @Nullable SqlTable describe(String name) {
        return context.describe(name);
    }

    /** Replaces the schema of a table, unless another client has changed it. */
    public SqlTable alter(SqlTable table, TableSchema schema) {
        return context.catalog().of(context.alter(table, table.name(), schema));
    }

    private SqlTable existing(String name) {
        SqlTable table = settling.idle(name, TableIntent.DEFINE);
        if (table == null) {
            throw QueryException.unknownTable(name);
        }
        return table;
    }

    private List<Violation> rebuild(SqlTable table, boolean checks) {
        TableRules rules = TableRules.of(table.definition().schema());
        SqlTable before = rules.guards() == null
                        || context.describe(rules.guards().name()) != null
                ? table
                : alter(table, rules.withGuards(null).in(table.definition().schema()));
        AtomicInteger ids = new AtomicInteger(rules.lastId());
        List<TableConstraint> renumbered = rules.constraints().stream()
                .map(each ->
                        each.id() == TableConstraint.NO_GUARDS ? each : each.with(each.name(), ids.incrementAndGet()))
                .toList();
        RowRewrite rewrite = !checks
                ? RowRewrite.NONE
                : new RowRewrite(
                        Map.of(),
                        Map.of(),
                        Map.of(),
                        null,
                        Set.of(),
                        table.columns().stream()
                                .filter(Column::isRequired)
                                .map(Column::name)
                                .collect(Collectors.toSet()),
                        Stream.concat(
                                        Stream.concat(
                                                renumbered.stream()
                                                        .filter(TableConstraint::isEnforced)
                                                        .map(TableConstraint::name),
                                                rules.declarations().domainChecks().keySet().stream()),
                                        Stream.of(TableKeys.keyName(table.definition()))
                                                .filter(key -> MixedTimes.areInKeyOf(table)))
                                .collect(Collectors.toSet()),
                        Set.of());
        List<Violation> violations = new ArrayList<>();
        TableDefinition after = before.definition()
                .withSchema(before.rules()
                        .withConstraints(renumbered, ids.get())
                        .in(before.definition().schema()));
        new ChangeInPlace(context, settling, before, after, rewrite, checks)
                .run(List.of(), Map.of(), false, () -> {}, (rule, violation) -> {
                    if (violations.size() < MOST_VIOLATIONS) {
                        violations.add(new Violation(rule, String.valueOf(violation.getMessage())));
                    }
                });
        return violations;
    }

    /** Fails if a row would break a check or a column's rule after a change. It writes nothing, and does not hold the table. */
    public void rehearse(Plan.ChangingTable plan) {
        SqlTable before = plan.before();
        SqlTable target = context.imagine(plan.after(), before.description().created());
        RowConversion conversion = new RowConversion(plan.rows(), before, target, context);
        try (ChangeLease lease = new ChangeLease(context, before, false)) {
            RowAudit audit = new RowAudit(context, lease, target, List.of(), plan.rows(), (rule, violation) -> {
                throw violation;
            });
            context.forEachPage(
                    before,
                    "checking " + before.name(),
                    lease,
                    rows -> audit.accept(rows.stream().map(conversion::convert).toList()));
        }
    }

    /**
     * Changes a table. If another client has changed it since the plan was made, this fails, and the statement is planned again.
     *
     * @param whenHeld runs as soon as the change holds the table, if it has to; it throws to take the change back
     */
    public void change(Plan.ChangingTable plan, TableDefinition planned, Runnable whenHeld) {
        changeRowsAndKeys(plan, planned, whenHeld);
        afterChange(
                plan,
                "its vector indexes may be missing",
                () -> new VectorIndexWork(context).follow(plan.before().definition(), planned));
    }

    private void changeRowsAndKeys(Plan.ChangingTable plan, TableDefinition planned, Runnable whenHeld) {
        SqlTable before = plan.before();
        RowRewrite rows = plan.rows().checking(new UnvalidatedRules(context).keptSoFar(plan));
        TableDefinition marked = rows.altered().isEmpty()
                ? planned
                : SchemaKinship.severed(planned, context.clock().instant());
        TableDefinition after = AlteredColumns.record(
                before,
                context.catalog().isOnEngine()
                        ? FilledColumns.record(before.definition(), marked, plan.keptColumns(), rows::fills)
                        : ColumnTags.fit(marked.columns(), marked.tags()) ? marked : planned,
                rows.altered(),
                plan.keptColumns(),
                rows.computed().keySet());
        if (new OnlineRenaming(settling, plan, after).tryRun(whenHeld)) {
            return;
        } else if (RowRewrite.movesRows(
                before,
                after.key(),
                after.indexes(),
                TableRules.of(after.schema()).packed(),
                rows.renamed(),
                rows.computed().keySet())) {
            context.writers().await(OpenWriters.locks(before, TableRules.of(after.schema())), () -> {});
            new TableMove(context, settling).run(before, after, rows, plan.followers(), whenHeld);
            return;
        }
        List<IndexDefinition> missing = new ChangeInPlace(context, settling, before, after, rows, false)
                .run(plan.followers(), plan.indexCapacity(), plan.isConcurrent(), whenHeld, (rule, violation) -> {
                    throw violation.code() == QueryErrorCode.DUPLICATE_KEY
                                    && rows.computed().isEmpty()
                            ? ConstraintErrors.amongExistingRows(violation, rule, after.name())
                            : violation;
                });
        boolean hasChanged = !after.schema().equals(before.definition().schema())
                || !after.name().equals(before.name())
                || !rows.computed().isEmpty();
        for (IndexDefinition index : missing) {
            CapacityPlan capacity = plan.indexCapacity().getOrDefault(index.name(), CapacityPlan.NONE);
            afterChange(plan, "its new indexes may be missing", () -> {
                if (!SchemaAttempts.repeat(() -> addIndex(after, index, capacity)) && !hasChanged) {
                    throw StoreException.schemaChanged(after.name());
                }
            });
        }
        if (!hasChanged && after.equals(before.definition()) && plan.switches().equals(TableSwitches.NONE)) {
            new IndexWork(context, Fence.NONE).awaitIdle(after.name());
        }
    }

    /**
     * Does what a statement has left to do after its change. If that has converted values, a failure says so, because repeating the
     * statement would convert them again.
     *
     * @param doubt what a failure leaves open
     */
    public static void afterChange(Plan.ChangingTable plan, String doubt, Runnable rest) {
        if (plan.rows().computed().isEmpty()) {
            rest.run();
        } else {
            ChangeOutcome.afterwards(plan.after().name(), doubt, rest);
        }
    }

    /** Adds an index without holding its table, so that writes go on. Returns false if the table has an index of that name. */
    private boolean addIndex(TableDefinition planned, IndexDefinition index, CapacityPlan capacity) {
        SqlTable now = existing(planned.name());
        if (!IndexWork.hasSameColumns(index, planned, now.definition())) {
            throw new QueryException(
                    QueryErrorCode.INVALID_DEFINITION,
                    "index \"" + index.name()
                            + "\" was not created, because another client has just changed its columns; the rest of the statement is done, so create only the index again");
        }
        return new IndexWork(context, now.fence()).add(now.name(), index, capacity);
    }

    /**
     * Creates a table, with its guard table and its rows.
     *
     * @param rows null for none
     */
    public void create(TableDefinition declared, @Nullable Supplier<RowSource> rows) {
        String name = declared.name();
        TableRules rules =
                context.withGuardTable(TableRules.of(declared.schema()), name, TableRules.GuardTable.NO_OWNER, false);
        TableDefinition definition =
                new IndexableLinks(context).markIn(declared.withSchema(rules.in(declared.schema())), null);
        boolean isRelated =
                rules.needGuards() || !RelatedTables.parents(rules, name).isEmpty();
        if (rows == null && !isRelated) {
            context.store().createTable(definition);
            return;
        }

        Steps settled = Steps.settling(List.of(), List.of(), definition.schema());
        Steps dropping = Steps.dropping(TableMove.withGuards(rules, name), definition.schema());
        ChangeLease lease = new ChangeLease(
                context,
                context.imagine(definition, Instant.EPOCH),
                isRelated || context.catalog().keepsRules());
        outcome.run(lease, name, () -> {
            lease.create(dropping);
            try {
                if (rows != null) {
                    fill(lease, rows);
                }
                context.writers().await(OpenWriters.locks(RelatedTables.parents(rules, name)), lease::keep);
                completion.complete(lease, settled, true);
            } catch (QueryException | StoreException failure) {
                completion.undo(lease, () -> dropping, failure);
                throw failure;
            }
        });
    }

    /**
     * Replaces the rows of a materialized view. It runs in a draft, which takes all of it back after a failure.
     *
     * @param rows null for WITH NO DATA
     */
    public void refill(String name, @Nullable Supplier<RowSource> rows) {
        truncate(List.of(name));
        SqlTable table = existing(name);
        if (table.isUnpopulated() != (rows == null)) {
            table = alter(
                    table,
                    table.definition().schema().withOption(TableTraits.UNPOPULATED_TAG, rows == null ? "true" : null));
        }
        if (rows == null) {
            return;
        }
        try (ChangeLease lease = new ChangeLease(context, table, false)) {
            fill(lease, rows);
        }
        if (table.rules().needGuards()) {
            rebuild(existing(name), true).stream().findFirst().ifPresent(violation -> {
                throw new QueryException(
                                QueryErrorCode.DUPLICATE_KEY,
                                "the materialized view keeps its former rows, because the new ones break its index "
                                        + violation.rule() + ": " + violation.message())
                        .breaking(violation.rule(), name);
            });
        }
    }

    private void fill(ChangeLease lease, Supplier<RowSource> query) {
        SqlTable table = lease.table();
        ColumnRules columns = ColumnRules.ofCopies(table.definition()).keeping(any -> true);
        // The source may have one moment under two keys, as a local time and as an instant.
        WriteOptions options = table.primaryKey().stream().anyMatch(table::holdsInstants)
                ? TableMove.ifAbsent(table)
                : WriteOptions.DEFAULT;
        AtomicLong count = new AtomicLong();
        WriteBehind.Writer<Item> writer = chunk -> {
            context.insert(lease, table.name(), table, chunk, options);
            return () -> context.execution()
                    .report(new Execution.Progress("filling " + table.name(), count.addAndGet(chunk.size()), 0));
        };
        try (RowSource rows = query.get();
                WriteBehind<Item> chunks =
                        new WriteBehind<>(context.reads().workers().executor(), context.chunkRows(table), writer)) {
            for (AttributeValue row = rows.next(); row != null; row = rows.next()) {
                Item item = columns.row(
                        Item.of(Hidden.without(((AttributeValue.MapValue) row).entries())),
                        context.reads().arguments());
                WriteKeys.require(table, item);
                // The writing thread has more to do, so this one encodes the row.
                Item stored = ItemEncoding.withBytes(table.rowRules().complete(item));
                chunks.add(stored, stored.sizeBytes());
            }
            HiddenAttributes.requireNone(context.execution());
            chunks.flush();
        }
    }

    /** Fails if one of the tables of a statement could not be dropped now. */
    public void checkDrop(List<Plan.DroppingTable> plans) {
        new RemovalObstacles(settling).checkDrop(plans);
    }

    /**
     * Drops a table with its guards, and with the foreign keys to it.
     *
     * @throws StoreException RESOURCE_NOT_FOUND
     */
    public void drop(String name, List<PendingChange.Follower> followers) {
        // The statement may have dropped other tables, so it cannot be planned again.
        SchemaAttempts.repeat(() -> {
            drop(name, settling.idle(name, TableIntent.DEFINE), followers);
            return name;
        });
    }

    private void drop(String name, @Nullable SqlTable table, List<PendingChange.Follower> followers) {
        if (table != null && !table.definition().settings().deletionProtected()) {
            context.writers().await(OpenWriters.locks(table, TableRules.NONE), () -> {});
            completion.related().follow(table.fence(), followers);
            TableRules rules = table.rules().lackGuards(table.description().created())
                    ? table.rules().withGuards(null)
                    : table.rules();
            if (rules.guards() != null || !RelatedTables.parents(rules, name).isEmpty()) {
                // After the commit, the table would be out of reach until the archive is back.
                RemovalObstacles.requireArchive(context.store(), name, "table \"" + name + "\" stays");
                ChangeLease lease = new ChangeLease(context, table, true);
                outcome.run(lease, name, () -> {
                    lease.commit(
                            Steps.dropping(
                                    TableMove.withGuards(rules, name),
                                    table.definition().schema()),
                            name);
                    new Removal(context, completion).drop(lease);
                });
                return;
            }
        }
        if (table == null && !context.catalog().isOnPartita()) {
            // The endpoint may refuse the name itself.
            throw new StoreException(ErrorCode.RESOURCE_NOT_FOUND, "there is no table \"" + name + "\"");
        }
        (table == null ? Fence.NONE : table.fence()).around(() -> {
            context.store().deleteTable(name);
            return name;
        });
    }

    /** Empties tables, children before their parents. No writer finds some of those with constraints empty and others not. */
    public void truncate(List<String> names) {
        new RemovalObstacles(settling).checkTruncate(names);
        if (context.hasBudget()) {
            names.forEach(name -> Truncation.checkBudget(context, existing(name)));
        }
        context.writers().await(OpenWriters.locks(names), () -> {});
        Map<String, ChangeLease> leases = new LinkedHashMap<>();
        try {
            for (String name : names) {
                SqlTable table = context.catalog()
                        .settled(
                                existing(name),
                                TableIntent.DEFINE,
                                context.execution().options());
                if (table.rules().guards() != null || !table.rules().referrers().isEmpty()) {
                    leases.put(name, new ChangeLease(context, table, true));
                    leases.get(name)
                            .hold(Steps.undoing(
                                    List.of(),
                                    false,
                                    List.of(),
                                    table.definition().schema()));
                }
            }
            commitTruncations(leases.values());
            for (String name : names) {
                ChangeLease lease = leases.get(name);
                if (lease == null) {
                    SchemaAttempts.repeat(() -> {
                        new Truncation(context, existing(name).fence()).truncate(name);
                        return name;
                    });
                } else {
                    outcome.run(lease, name, () -> new Removal(context, completion).truncate(lease, leases.values()));
                    leases.remove(name);
                }
            }
        } finally {
            leases.values().forEach(ChangeLease::close);
        }
    }

    /** Each table has its own commit. A failure between two leaves parents without their children, but no orphans. */
    private static void commitTruncations(Collection<ChangeLease> leases) {
        List<String> committed = new ArrayList<>();
        for (ChangeLease lease : leases) {
            SqlTable table = lease.table();
            try {
                lease.commit(Steps.truncating(lease.steps().schema()), table.name());
            } catch (StoreException failure) {
                if (lease.stage() != ChangeLease.Stage.COMMITTED) {
                    throw committed.isEmpty()
                            ? failure
                            : ChangeOutcome.report(
                                    failure,
                                    "TRUNCATE has emptied " + String.join(", ", committed)
                                            + "; repeat it for the other tables");
                }
            }
            committed.add(table.name());
        }
    }
}
