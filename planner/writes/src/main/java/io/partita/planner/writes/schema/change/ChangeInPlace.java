package io.partita.planner.writes.schema.change;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.gate.GuardOwners;
import io.partita.engine.api.gate.UniqueIndexes;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSchema;
import io.partita.planner.catalog.constraint.AddedIndex;
import io.partita.planner.catalog.constraint.PendingChange;
import io.partita.planner.catalog.constraint.PendingChange.Steps;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.constraint.TableRules;
import io.partita.planner.catalog.table.SchemaKinship;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableTraits;
import io.partita.planner.plans.CapacityPlan;
import io.partita.planner.plans.RowRewrite;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.session.Execution;
import io.partita.planner.writes.constraint.Guards;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A change after which the rows have the same keys. For one execution. */
final class ChangeInPlace {
    private final ChangeContext context;
    private final Settling settling;
    private final Completion completion;
    private final SqlTable before;
    private final SqlTable target;
    private final RowRewrite rewrite;
    private final RowConversion conversion;
    private final List<TableConstraint> built;
    private final List<String> staged;
    private final List<String> added;
    private final boolean hadGuards;
    private final boolean keepsGuards;
    private final boolean repairs;

    /** The new indexes that are filled before the commit, because they prove a constraint. */
    private final List<IndexDefinition> earlyIndexes = new ArrayList<>();

    private boolean hasWritten;

    /** @param isRepair whether hidden attributes are computed again although their columns stay */
    ChangeInPlace(
            ChangeContext context,
            Settling settling,
            SqlTable before,
            TableDefinition planned,
            RowRewrite rewrite,
            boolean isRepair) {
        // From now on, reads rely on hidden keys and guards, which the rows of SDKs do not have yet.
        boolean adoptsRows = !context.catalog().isOnEngine()
                && TableTraits.hasOnlySqlWriters(planned.tags())
                && !TableTraits.hasOnlySqlWriters(before.definition().tags());
        TableDefinition surveyed = new TimeSurvey(context).markIn(planned, before, rewrite);
        TableDefinition after =
                new IndexableLinks(context).markIn(adoptsRows ? withNewGuards(surveyed) : surveyed, before);
        this.repairs = isRepair || adoptsRows;
        this.context = context;
        this.settling = settling;
        this.completion = settling.completion();
        this.before = before;
        this.rewrite = rewrite;
        Instant created = before.description().created();
        this.hadGuards =
                before.rules().guards() != null && before.rules().guards().owner() == created.toEpochMilli();
        boolean replacesGuards = outdatesLookups(before, after);
        this.keepsGuards = hadGuards && !replacesGuards;
        this.target = context.imagine(
                after.withSchema(context.withGuardTable(
                                TableRules.of(after.schema()), after.name(), created.toEpochMilli(), keepsGuards)
                        .in(after.schema())),
                created);
        this.conversion = new RowConversion(rewrite, before, target, context);
        this.built = withOtherIds(target, replacesGuards ? TableRules.NONE : before.rules());
        Map<Boolean, List<String>> hidden = target.rules().packed().keySet().stream()
                .filter(attribute -> !after.key().contains(attribute))
                .sorted()
                .collect(Collectors.partitioningBy(before.rules().packed()::containsKey));
        this.added = hidden.get(false);
        this.staged = Stream.concat(
                        conversion.individual(),
                        repairs || !rewrite.computed().isEmpty() || replaceGuards(hidden.get(true))
                                ? Stream.concat(
                                        hidden.get(true).stream(),
                                        target.rules().declarations().generated().keySet().stream())
                                : Stream.empty())
                .distinct()
                .sorted()
                .toList();
    }

    /**
     * Whether other clients may have plans that look up guards which will no longer be kept for them. A read has no schema version, so
     * the table gets a new guard table, and those plans fail instead of missing rows.
     */
    private static boolean outdatesLookups(SqlTable before, TableDefinition after) {
        List<TableConstraint> kept = TableRules.of(after.schema()).constraints();
        return before.unindexedUniques().stream()
                .anyMatch(unique -> !after.name().equals(before.name())
                        || kept.stream().noneMatch(each -> unique.equals(each.with(unique.name(), each.id()))));
    }

    /** Gives the constraints new numbers, so that their guards are built again. */
    private static TableDefinition withNewGuards(TableDefinition table) {
        TableRules rules = TableRules.of(table.schema());
        int lastId = rules.lastId();
        List<TableConstraint> renumbered = new ArrayList<>();
        for (TableConstraint each : rules.constraints()) {
            renumbered.add(each.id() == TableConstraint.NO_GUARDS ? each : each.with(each.name(), ++lastId));
        }
        return table.withSchema(rules.withConstraints(renumbered, lastId).in(table.schema()));
    }

    /** Whether an index of such attributes begins to stand for guards. An SDK's write to release 0.3.0 may have left them wrong. */
    private boolean replaceGuards(List<String> hidden) {
        TableDefinition former = before.definition();
        return target.definition().indexes().stream()
                .filter(index -> hidden.stream().anyMatch(index.key()::contains))
                .anyMatch(index -> {
                    List<AttributeValue> served =
                            former.indexes().contains(index) ? UniqueIndexes.servedBy(former, index) : List.of();
                    return !served.containsAll(UniqueIndexes.servedBy(target.definition(), index));
                });
    }

    /** The constraints of one table whose guards another one does not have. */
    private static List<TableConstraint> withOtherIds(SqlTable table, TableRules other) {
        Set<Integer> ids = other.constraints().stream().map(TableConstraint::id).collect(Collectors.toSet());
        return table.rules().constraints().stream()
                .filter(constraint -> constraint.id() != TableConstraint.NO_GUARDS && !ids.contains(constraint.id()))
                .toList();
    }

    private boolean readsRows() {
        return rewrite.dependsOnRows(
                        context.worksOnline(before) ? conversion.constants().keySet() : Set.of())
                || !built.isEmpty()
                || !added.isEmpty()
                || !staged.isEmpty();
    }

    /**
     * Makes the change.
     *
     * @param capacity what the statement asks for its new indexes, by name
     * @param isConcurrent whether writers may be held to a unique constraint before the rows are known to keep it
     * @param violations receives each broken constraint; it throws to take the change back
     * @return the indexes that are yet to be added
     */
    List<IndexDefinition> run(
            List<PendingChange.Follower> followers,
            Map<String, CapacityPlan> capacity,
            boolean isConcurrent,
            Runnable whenHeld,
            BiConsumer<String, QueryException> violations) {
        new IndexKeyCheck(context, before, target.definition(), rewrite).run();
        Steps steps = committed(followers, capacity);
        // A view that is created meanwhile would miss the new name unless the table is held.
        boolean isRenamed = !target.name().equals(before.name());
        boolean isRecordAlone = !readsRows()
                && !isRenamed
                && !steps.changeRows()
                && steps.addedIndexes().isEmpty()
                && !steps.announces()
                && followers.isEmpty()
                && !steps.sweeps()
                && steps.discarded().isEmpty()
                && RelatedTables.parents(before.rules(), before.name())
                        .equals(RelatedTables.parents(target.rules(), target.name()));
        boolean isOnline = admitsWrites(steps, isConcurrent);
        boolean fillsOnline = !steps.fills().isEmpty() && !readsRows() && context.worksOnline(before);
        if (fillsOnline) {
            RowRoom.require(context, before, steps.conversion());
        }
        if (!(isRecordAlone || isOnline) || !isAkin()) {
            awaitWriters(() -> {});
        }
        boolean addsIndexes =
                !IndexWork.missing(target.definition(), before.definition()).isEmpty();
        if ((addsIndexes || !isRecordAlone)
                && EmptyTableChange.mayApply(context, before)
                && onlyAdds(steps, capacity)
                && new EmptyTableChange(settling, before, target).tryRun(newGuardTable(), parentsToTell(steps))) {
            return List.of();
        } else if (isRecordAlone) {
            alterRecord(steps);
        } else if (isOnline) {
            ChangeLease lease = new ChangeLease(context, before, true);
            new ChangeOutcome(settling).run(lease, target.name(), () -> runOnline(lease, steps, capacity, violations));
        } else {
            // Other clients of a document table go on writing while it only gets defaults.
            boolean isExclusive = (before.isSqlTable()
                            || isRenamed
                            || readsRows()
                            || !before.definition().rules().isEmpty())
                    && (!target.definition().rules().isEmpty()
                            || context.catalog().keepsRules(before));
            ChangeLease lease = new ChangeLease(context, before, isExclusive);
            new ChangeOutcome(settling).run(lease, target.name(), () -> {
                prepareAndCommit(lease, steps, capacity, whenHeld, violations);
                completion.converting(conversion::convert).complete(lease);
            });
        }
        if (fillsOnline) {
            RowRoom.reportLate(context, target, steps.conversion());
        }
        return steps.addedIndexes().isEmpty()
                ? IndexWork.missing(target.definition(), before.definition()).stream()
                        .filter(index -> !earlyIndexes.contains(index))
                        .toList()
                : List.of();
    }

    /** Whether the table keeps its name, columns, indexes, guards and parents, and no new index has a capacity of its own. */
    private boolean onlyAdds(Steps steps, Map<String, CapacityPlan> capacity) {
        return !repairs
                && target.name().equals(before.name())
                && keepsColumns()
                && steps.removed().isEmpty()
                && steps.droppedIndexes().isEmpty()
                && steps.followers().isEmpty()
                && steps.discarded().isEmpty()
                && !steps.sweeps()
                && RelatedTables.parents(target.rules(), target.name())
                        .containsAll(RelatedTables.parents(before.rules(), before.name()))
                && capacity.values().stream().allMatch(CapacityPlan.NONE::equals);
    }

    private boolean keepsColumns() {
        List<ColumnDefinition> former = before.definition().columns();
        List<ColumnDefinition> next = target.definition().columns();
        return next.size() >= former.size()
                && IntStream.range(0, former.size())
                        .allMatch(place ->
                                former.get(place).name().equals(next.get(place).name())
                                        && Objects.equals(
                                                former.get(place).typeName(),
                                                next.get(place).typeName()));
    }

    private boolean isAkin() {
        return SchemaKinship.newColumns(before.definition(), target.definition())
                .isPresent();
    }

    /** A writer that builds missing guards would wait for its own transaction. */
    private void awaitWriters(Runnable meanwhile) {
        if (!before.rules().lackGuards(before.description().created())) {
            context.writers().await(OpenWriters.locks(before, target.rules()), meanwhile);
        }
    }

    /** Whether the change only adds or validates rules that writers can keep first, while the older rows follow. */
    private boolean admitsWrites(Steps steps, boolean isConcurrent) {
        List<TableConstraint> former = before.rules().constraints();
        return readsRows()
                && context.worksOnline(before)
                && target.name().equals(before.name())
                && target.definition().columns().equals(before.definition().columns())
                && target.rules().constraints().containsAll(former)
                && !steps.changeRows()
                && steps.droppedIndexes().isEmpty()
                && steps.followers().isEmpty()
                && steps.discarded().isEmpty()
                && rewrite.required().isEmpty()
                && (isConcurrent
                        || rewrite.checked().stream()
                                .allMatch(name -> before.rules().named(name).isPresent()));
    }

    private void runOnline(
            ChangeLease lease,
            Steps steps,
            Map<String, CapacityPlan> capacity,
            BiConsumer<String, QueryException> violations) {
        TableSchema interim = withoutNewLookups();
        if (!isAkin()) {
            lease.hold(undoing(false));
        }
        try {
            introduce(lease, steps);
            lease.admitWrites(undoing(true), interim);
            IndexWork.requireSame(before, lease.table());
            context.writers().release();
            visitRows(lease, steps, capacity, violations);
            if (!interim.equals(steps.schema())) {
                awaitWriters(lease::keep);
            }
            lease.end(steps.schema(), true);
        } catch (QueryException | StoreException failure) {
            undo(lease, true, failure);
            throw failure;
        }
    }

    /** Checks the rows, and gives them their guards, links, hidden keys and staged values. */
    private void visitRows(
            ChangeLease lease,
            Steps steps,
            Map<String, CapacityPlan> capacity,
            BiConsumer<String, QueryException> violations) {
        boolean keepsRows = !repairs
                && !steps.changeRows()
                && target.definition().columns().equals(before.definition().columns())
                && target.name().equals(before.name());
        List<IndexAudit> indexed = keepsRows && steps.droppedIndexes().isEmpty() ? indexAudits(lease) : List.of();
        List<TableConstraint> stored = new ArrayList<>(built);
        indexed.forEach(each -> stored.remove(each.constraint()));
        RowAudit audit = new RowAudit(context, lease, target, stored, rewrite, violations);
        String task = "checking " + before.name();
        if (!lease.admitsWrites() && !(keepsRows && (added.isEmpty() || context.worksOnline(before)))) {
            context.forEachPageWithinBudget(before, task, lease, rows -> stage(lease, steps, rows, audit));
        } else if (audit.needsRows() || !added.isEmpty()) {
            HiddenKeyFill keys = new HiddenKeyFill(context, lease, target, added);
            hasWritten = !added.isEmpty();
            if (audit.needsRows() || !context.takesLargePages(before)) {
                context.forEachPageWithinBudget(before, task, lease, rows -> {
                    audit.accept(rows);
                    keys.accept(rows);
                });
            } else {
                keys.run();
            }
        }
        Set<TableConstraint> proven = new HashSet<>();
        for (IndexAudit each : indexed) {
            context.writers().release();
            addEarly(lease, each.index(), capacity.getOrDefault(each.index().name(), CapacityPlan.NONE));
            if (each.run(lease, audit, built.contains(each.constraint()))) {
                proven.add(each.constraint());
            }
        }
        audit.checkParents(
                before,
                steps.changeRows() ? row -> StagedRows.finishing(row, steps).applyTo(row) : UnaryOperator.identity(),
                proven);
    }

    private List<IndexAudit> indexAudits(ChangeLease lease) {
        return !lease.isStored()
                        || lease.table().description().size().items() == 0
                        || !context.indexesAnswerForGuards()
                        || !before.definition().takesAnyIndexKeys()
                        || GuardOwners.guardsOf(
                                        target.definition(),
                                        before.description().created())
                                == null
                ? List.of()
                : target.rules().constraints().stream()
                        .filter(each -> built.contains(each)
                                || (each instanceof TableConstraint.ForeignKey
                                        && rewrite.checked().contains(each.name())))
                        .flatMap(each -> IndexAudit.of(context, before, target, each).stream())
                        .toList();
    }

    private void addEarly(ChangeLease lease, IndexDefinition index, CapacityPlan capacity) {
        if (before.definition().indexes().contains(index) || earlyIndexes.contains(index)) {
            return;
        }
        earlyIndexes.add(index);
        lease.renew(undoing(true));
        context.execution()
                .report(new Execution.Progress(
                        "building " + index.name(),
                        0,
                        lease.table().description().size().items()));
        boolean isAdded;
        try {
            isAdded = new IndexWork(context, lease).add(before.name(), index, capacity, lease::keepWithinCalls);
        } catch (StoreException failure) {
            // The store would say that it goes on filling the index.
            context.execution().checkRunning();
            throw failure;
        }
        if (!isAdded) {
            earlyIndexes.remove(index);
        }
        // This also ends the prepared transactions that have not asked the index.
        lease.renew(undoing(true));
        if (!isAdded) {
            throw StoreException.schemaChanged(before.name());
        }
    }

    /** Even a cancelled statement drops its index, which the store would otherwise go on filling. */
    private void undo(ChangeLease lease, boolean hasRows, RuntimeException failure) {
        (earlyIndexes.isEmpty() ? CallLimit.current() : CallLimit.none()).apply(() -> {
            completion.undo(lease, () -> undoing(hasRows), failure);
            return lease;
        });
    }

    /** No query may find rows by guards that are still incomplete. */
    private TableSchema withoutNewLookups() {
        TableRules rules = target.rules();
        return rules.withConstraints(
                        rules.constraints().stream()
                                .map(each -> built.contains(each) && each instanceof TableConstraint.Unique unique
                                        ? unique.withUnindexed(false)
                                        : each)
                                .toList(),
                        rules.lastId())
                .in(target.definition().schema());
    }

    /** Switches and plain indexes need no permission for the schema. */
    private void alterRecord(Steps steps) {
        for (String index : steps.droppedIndexes()) {
            new IndexWork(context, before.fence()).drop(before.name(), index);
        }
        if (!steps.schema().equals(before.definition().schema())) {
            context.alter(before, target.name(), steps.schema());
        }
    }

    /** An index that replaces another one is a step, so that an interruption does not lose it. */
    private Steps committed(List<PendingChange.Follower> followers, Map<String, CapacityPlan> capacity) {
        List<String> dropped = IndexWork.missing(before.definition(), target.definition()).stream()
                .map(IndexDefinition::name)
                .toList();
        boolean dropsGuards = hadGuards && (!keepsGuards || target.rules().guards() == null);
        boolean announces = !target.name().equals(before.name())
                && !RelatedTables.parents(target.rules(), target.name()).isEmpty();
        return new Steps(
                true,
                false,
                dropped,
                staged,
                conversion.constants(),
                rewrite.removed().stream().sorted().toList(),
                dropped.isEmpty() ? List.of() : addedIndexes(capacity),
                announces,
                followers,
                keepsGuards
                        && !dropsGuards
                        && !withOtherIds(before, target.rules()).isEmpty(),
                dropsGuards ? List.of(before.rules().guards().name()) : List.of(),
                target.definition().schema());
    }

    private List<AddedIndex> addedIndexes(Map<String, CapacityPlan> asked) {
        List<IndexDefinition> indexes = IndexWork.missing(target.definition(), before.definition());
        if (indexes.isEmpty()) {
            return List.of();
        }
        TableDefinition former = context.catalog()
                .withCapacity(context.store().describeKeys(before.name()).definition());
        return indexes.stream()
                .map(index -> asked.getOrDefault(index.name(), inherited(index, former))
                        .forIndex(index))
                .toList();
    }

    /** An index that is built again keeps its capacity, also under another name. */
    private CapacityPlan inherited(IndexDefinition index, TableDefinition former) {
        return former.index(index.name())
                .or(() -> IndexWork.missing(before.definition(), target.definition()).stream()
                        .filter(dropped -> dropped.key().equals(index.key()))
                        .findFirst())
                .map(replaced -> CapacityPlan.ofIndex(former, replaced.name(), index.name()))
                .orElse(CapacityPlan.NONE);
    }

    private Steps undoing(boolean hasRows) {
        List<String> written = Stream.concat(staged.stream().map(StagedRows::attribute), added.stream())
                .filter(attribute -> hasRows)
                .toList();
        return Steps.undoing(
                        written,
                        keepsGuards && !built.isEmpty(),
                        keepsGuards || target.rules().guards() == null
                                ? List.of()
                                : List.of(target.rules().guards().name()),
                        before.definition().schema())
                .withDroppedIndexes(
                        earlyIndexes.stream().map(IndexDefinition::name).toList());
    }

    private void prepareAndCommit(
            ChangeLease lease,
            Steps steps,
            Map<String, CapacityPlan> capacity,
            Runnable whenHeld,
            BiConsumer<String, QueryException> violations) {
        lease.hold(undoing(true));
        try {
            IndexWork.requireSame(before, lease.table());
            whenHeld.run();
            introduce(lease, steps);
            if (readsRows()) {
                visitRows(lease, steps, capacity, violations);
                conversion.finish();
            } else if (!steps.fills().isEmpty() && !context.worksOnline(before)) {
                context.forEachPage(
                        before,
                        "measuring " + before.name(),
                        lease,
                        rows -> rows.forEach(row -> requireFinishable(row, steps)));
            }
            lease.commit(hasWritten || staged.isEmpty() ? steps : steps.withoutStaged(), target.name());
        } catch (QueryException | StoreException failure) {
            undo(lease, hasWritten, failure);
            throw failure;
        }
    }

    /** Creates the guard table, and tells the parents. */
    private void introduce(ChangeLease lease, Steps steps) {
        TableDefinition guards = newGuardTable();
        if (guards != null) {
            context.createIfAbsent(lease, guards);
        }
        completion.related().announce(lease, target.name(), parentsToTell(steps));
    }

    private @Nullable TableDefinition newGuardTable() {
        return keepsGuards || target.rules().guards() == null
                ? null
                : TableDefinition.of(target.rules().guards().name(), Guards.KEY);
    }

    private Set<String> parentsToTell(Steps steps) {
        Set<String> parents = RelatedTables.parents(target.rules(), target.name());
        parents.removeIf(parent -> !steps.announces()
                && before.rules().all(TableConstraint.ForeignKey.class).stream()
                        .anyMatch(key -> key.parent().equals(parent))
                && built.stream()
                        .noneMatch(each -> each instanceof TableConstraint.ForeignKey key
                                && key.parent().equals(parent)));
        return parents;
    }

    private void stage(ChangeLease lease, Steps steps, List<Item> rows, RowAudit audit) {
        IdentityHashMap<Item, Item> converted = new IdentityHashMap<>();
        rows.forEach(row -> converted.put(row, conversion.convert(row)));
        audit.accept(rows.stream().map(converted::get).toList());
        context.send(lease, held -> {
            List<WriteRequest> writes = StagedRows.writes(
                    held,
                    rows,
                    row -> fitting(
                            row, OutsideWrites.marked(context, steps, row, staging(row, converted.get(row))), steps));
            if (!writes.isEmpty() && !lease.isStored() && !context.catalog().isOnPartita()) {
                throw new StoreException(
                        ErrorCode.ACCESS_DENIED,
                        "this change rewrites the rows of \"" + before.name()
                                + "\", and would lose the writes that other clients make meanwhile; allow dynamodb:GetItem, PutItem and UpdateItem of "
                                + SystemTable.SCHEMAS.tableName() + ", or add a column and fill it with UPDATE");
            }
            hasWritten |= !writes.isEmpty();
            return writes;
        });
    }

    private void requireFinishable(Item row, Steps steps) {
        Update rest = StagedRows.finishing(row, steps);
        if (!rest.actions().isEmpty() && !RowRoom.fits(rest.applyTo(row))) {
            throw RowRoom.lacking(before, row);
        }
    }

    /** Returns a staging for which a row has room. A draft can bring the old values back by itself, so they may go at once there. */
    private Update fitting(Item row, Update staging, Steps steps) {
        Item withBoth = staging.actions().isEmpty() ? row : staging.applyTo(row);
        requireFinishable(withBoth, steps);
        if (staging.actions().isEmpty() || RowRoom.fits(withBoth)) {
            return staging;
        } else if (!context.execution().isInDraft()) {
            throw RowRoom.lackingForBoth(before, row);
        }
        List<Update.Action> actions = new ArrayList<>(staging.actions());
        Stream.concat(
                        steps.removed().stream(),
                        staged.stream().filter(name -> Truth.isKnown(withBoth.get(StagedRows.attribute(name)))))
                .distinct()
                .forEach(name -> actions.add(new Update.Remove(Path.of(name))));
        return new Update(actions);
    }

    /** No statement reads a new hidden attribute yet, so that is written in its place. */
    private Update staging(Item row, Item converted) {
        List<Update.Action> actions = new ArrayList<>();
        for (String attribute : staged) {
            AttributeValue value = converted.get(attribute);
            if (!Objects.equals(value, row.get(attribute))) {
                actions.add(new Update.SetTo(
                        Path.of(StagedRows.attribute(attribute)),
                        new Update.Constant(value == null ? AttributeValue.nullValue() : value)));
            } else if (row.get(StagedRows.attribute(attribute)) != null) {
                // It is left from a change that was taken back.
                actions.add(new Update.Remove(Path.of(StagedRows.attribute(attribute))));
            }
        }
        added.stream()
                .filter(attribute -> converted.get(attribute) != null)
                .forEach(attribute -> actions.add(
                        new Update.SetTo(Path.of(attribute), new Update.Constant(converted.get(attribute)))));
        return new Update(actions);
    }
}
