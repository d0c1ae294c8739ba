package io.partita.planner.bind.definition;

import io.partita.engine.api.gate.UniqueIndexes;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.ColumnDefault;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSchema;
import io.partita.parser.syntax.Position;
import io.partita.planner.bind.context.BindingRefusals;
import io.partita.planner.bind.definition.TableDraft.Slot;
import io.partita.planner.bind.expression.ColumnScope;
import io.partita.planner.model.catalog.TableTraits;
import io.partita.planner.model.constraint.PackedKey;
import io.partita.planner.model.constraint.PendingChange.Follower;
import io.partita.planner.model.constraint.RuleText;
import io.partita.planner.model.constraint.TableConstraint;
import io.partita.planner.model.constraint.TableConstraint.ForeignKey;
import io.partita.planner.model.constraint.TableRules;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.expression.FoldedCase;
import io.partita.planner.model.expression.Scalar;
import io.partita.planner.model.expression.Truth;
import io.partita.planner.model.plan.Plan;
import io.partita.planner.model.plan.RowRewrite;
import io.partita.planner.model.plan.TableSwitches;
import io.partita.planner.model.session.Execution;
import io.partita.planner.model.type.Domain;
import io.partita.planner.model.type.EnumType;
import io.partita.planner.model.type.SqlType;
import io.partita.planner.model.type.TypeNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes a definition of a finished draft, and the plan that takes a table there. */
final class DraftResult {
    private final TableDraft draft;
    private final Position position;
    private final KeySchema key;
    private final List<Referrers.Found> referrers;

    DraftResult(TableDraft draft, IndexAlterations indexes, Position position) {
        this.draft = draft;
        this.position = position;
        if (draft.hasUnnamedKey && draft.names().areExact()) {
            new ConstraintAlterations(draft, indexes).nameKey(draft.madeNames().ofKey(List.of(), "pkey"));
        }
        draft.madeNames().requireFreeIndexes(position);
        new ColumnSequences(draft).requireSequences(position);
        this.key = KeyLayout.schema(draft);
        this.referrers = Referrers.of(draft);
        new TableOrdering(draft, indexes).serve(key, position);
        indexes.serveUniques(position);
        indexes.followKey(key);
        indexes.checkCount(position);
        draft.packed
                .keySet()
                .removeIf(attribute -> !key.contains(attribute)
                        && draft.indexes.stream().noneMatch(index -> index.key().contains(attribute)));
        draft.constraints.replaceAll(this::numbered);
        markInstants();
        new GeneratedColumns(draft).check(position);
        checkTypedRules();
        refuseIntervalKeys();
        for (Referrers.Found found : referrers) {
            if (found.isHidden()
                    && found.referenced().stream()
                            .allMatch(column -> draft.slot(column)
                                    .filter(slot -> slot.computed != null)
                                    .isEmpty())) {
                // The referenced columns keep their values.
                continue;
            }
            ColumnScope child = found.child() == null
                    ? draft.scope()
                    : new ColumnScope(
                            found.child().name(), found.readableChild().columns());
            ConstraintAlterations.checkTypes(
                    found.key().to(draft.name, found.referenced()), child, draft.scope(), position);
        }
    }

    /** Keys compare text, in which {@code 2 days} and {@code 48:00:00} differ. */
    private void refuseIntervalKeys() {
        for (Slot slot : draft.columns) {
            if (TypeNames.find(slot.definition.typeName()) == SqlType.INTERVAL
                    && (draft.key.contains(slot.name())
                            || draft.constraints.stream()
                                    .anyMatch(each -> each instanceof TableConstraint.Unique unique
                                            && unique.parts().contains(RuleText.ofName(slot.name()))))) {
                throw BindingRefusals.unsupported(
                        "the INTERVAL column " + slot.name()
                                + " is not supported in a primary or unique key; use a unique index on EXTRACT(EPOCH FROM "
                                + slot.name() + ")",
                        position);
            }
        }
    }

    /** A rule that compares a column with a label that its new enum lacks would fail every write. */
    private void checkTypedRules() {
        if (draft.columns.stream().anyMatch(slot -> slot.userType instanceof EnumType && slot.computed != null)) {
            ColumnScope scope = draft.scope();
            draft.editRules(text -> {
                try {
                    if (text != null) {
                        RulesBinder.expression(text, scope, draft.binding.catalog());
                    }
                    return text;
                } catch (QueryException unfit) {
                    throw QueryException.of(
                            unfit.code(),
                            "the rule " + text + " of table \"" + draft.name
                                    + "\" does not fit the new labels; drop it first",
                            position,
                            unfit);
                }
            });
        }
    }

    /** A table holds only instants from the statement on that declares or converts all its TIMESTAMPTZ columns. */
    private void markInstants() {
        List<Slot> zoned = draft.columns.stream()
                .filter(slot -> TypeNames.ofColumn(slot.definition, draft.isSqlTable()) == SqlType.TIMESTAMPTZ)
                .toList();
        List<String> unconverted = zoned.stream()
                .filter(slot -> slot.origin != null && slot.computed == null)
                .map(Slot::name)
                .toList();
        if (unconverted.size() == zoned.size() || draft.options.containsKey(TableTraits.INSTANTS_TAG)) {
            return;
        }
        if (unconverted.isEmpty()) {
            draft.options.put(TableTraits.INSTANTS_TAG, "true");
        } else {
            draft.binding
                    .warnings()
                    .add(new Execution.Warning(
                            Execution.Warning.OTHER_TYPE,
                            "table \"" + draft.name
                                    + "\" is of release 0.3.0, and keeps local times in its TIMESTAMPTZ columns until one statement has"
                                    + " ALTER COLUMN c TYPE TIMESTAMPTZ USING c for all of them; this one leaves out "
                                    + String.join(", ", unconverted)));
        }
    }

    static boolean needsGuards(TableDraft draft, TableConstraint constraint) {
        if (constraint instanceof TableConstraint.Unique unique) {
            return unique.isEnforced()
                    && (unique.condition() != null
                            || draft.key.isEmpty()
                            || !unique.parts()
                                    .containsAll(draft.key.stream()
                                            .map(RuleText::ofName)
                                            .toList()));
        }
        return constraint instanceof ForeignKey && constraint.isEnforced();
    }

    /** Whether the rows get other keys, and so go into another table. */
    private boolean movesRows() {
        return draft.before != null
                && RowRewrite.movesRows(
                        draft.before,
                        key,
                        draft.indexes,
                        draft.packed,
                        renamed(),
                        computed().keySet());
    }

    private boolean changesPlaces() {
        return draft.before != null
                && RowRewrite.changesPlaces(
                        draft.before,
                        key,
                        draft.indexes,
                        draft.packed,
                        renamed(),
                        computed().keySet());
    }

    /** Guards name rows by their keys, and are made of their values. So they get a new id if either changes. */
    private TableConstraint numbered(TableConstraint constraint) {
        if (!needsGuards(draft, constraint)) {
            return constraint.with(constraint.name(), TableConstraint.NO_GUARDS);
        } else if (constraint.id() != TableConstraint.NO_GUARDS
                && !draft.rebuilt.contains(constraint.name())
                && !changesPlaces()) {
            return losesIndex(constraint) || becomesUnindexed(constraint)
                    ? constraint.with(constraint.name(), draft.nextId())
                    : constraint;
        } else if (constraint instanceof ForeignKey foreign) {
            return foreign.from(foreign.columns(), !isKeyPrefix(foreign)).with(foreign.name(), draft.nextId());
        }
        draft.checked.add(constraint.name());
        return constraint.with(constraint.name(), draft.nextId());
    }

    /** Whether the change drops or rebuilds an index that may stand for the guards of a constraint, which then have to be written. */
    private boolean losesIndex(TableConstraint constraint) {
        return draft.before != null
                && draft.before.definition().indexes().stream()
                        .anyMatch(index -> !draft.indexes.contains(index)
                                && UniqueIndexes.servedBy(draft.before.definition(), index)
                                        .contains(AttributeValue.of(constraint.id())));
    }

    /** Queries are going to trust its guards, which lack the rows that SDKs wrote to release 0.3.0. */
    private boolean becomesUnindexed(TableConstraint constraint) {
        return draft.before != null
                && constraint instanceof TableConstraint.Unique unique
                && unique.isUnindexed()
                && draft.before.unindexedUniques().stream().noneMatch(former -> former.id() == unique.id());
    }

    /** Whether the children of a parent are a range of the table's key. Values with several spellings are not. */
    private boolean isKeyPrefix(ForeignKey foreign) {
        ColumnScope parent = foreign.parent().equals(draft.name)
                ? draft.scope()
                : new ColumnScope(
                        foreign.parent(),
                        draft.binding.catalog().table(foreign.parent()).columns());
        ConstraintAlterations.checkTypes(foreign, draft.scope(), parent, position);
        boolean isExact = foreign.referenced().stream()
                .map(column -> parent.column(column).orElseThrow())
                .noneMatch(column -> column.declaredType().startsWith(FoldedCase.TYPE)
                        || column.type().isTimestamp());
        return isExact
                && Set.copyOf(foreign.columns())
                        .equals(draft.key.stream()
                                .limit(foreign.columns().size())
                                .collect(Collectors.toSet()));
    }

    /** The schema record. */
    TableSchema schema() {
        TableRules former = draft.before == null ? TableRules.NONE : draft.before.rules();
        TableRules rules = new TableRules(
                draft.constraints,
                draft.packed,
                draft.stamped,
                draft.declarations(),
                draft.sequences.stream().distinct().toList(),
                former.referrers(),
                draft.lastId(),
                former.childVersion(),
                former.guards(),
                null);
        return rules.in(new TableSchema(
                draft.columns.stream().map(slot -> slot.definition).toList(), draft.options, draft.comment));
    }

    TableDefinition definition() {
        TableDefinition base = draft.before == null ? TableDefinition.of(draft.name, key) : draft.before.definition();
        TableDefinition definition = new TableDefinition(
                        draft.name,
                        key,
                        List.of(),
                        draft.indexes,
                        base.tags(),
                        base.settings().withVectorIndexes(draft.vectorIndexes))
                .withSchema(schema());
        ReplicaRules.check(draft, definition, movesRows(), position);
        return definition;
    }

    Plan.Defining change(TableSwitches switches) {
        List<Follower> followers = new ArrayList<>(draft.dropped);
        referrers.stream()
                .filter(found -> found.child() != null
                        && (!found.key().parent().equals(draft.name)
                                || !found.key().referenced().equals(found.referenced())))
                .forEach(found -> followers.add(new Follower(
                        found.readableChild().name(), found.key().name(), draft.name, found.referenced())));
        Plan.Defining change = new Plan.ChangingTable(
                draft.before,
                definition(),
                keptColumns(),
                rewrite(),
                followers,
                draft.newSequence,
                draft.indexCapacity,
                switches,
                new Plan.LostColumns(draft.restricted, draft.cascading),
                draft.isConcurrent);
        return draft.around(change);
    }

    private Map<String, String> keptColumns() {
        return draft.columns.stream()
                .filter(slot -> slot.origin != null)
                .collect(Collectors.toMap(slot -> slot.origin, Slot::name));
    }

    private Map<String, String> renamed() {
        return draft.columns.stream()
                .filter(slot -> slot.computed == null && slot.origin != null && !slot.origin.equals(slot.name()))
                .collect(Collectors.toMap(Slot::name, slot -> slot.origin));
    }

    /** A new column with the former name of another one starts empty. */
    private Map<String, Scalar> computed() {
        Map<String, Scalar> computed = new HashMap<>();
        for (Slot slot : draft.columns) {
            if (slot.computed != null) {
                computed.put(slot.name(), slot.computed);
            } else if (slot.origin == null
                    && ((draft.isSqlTable() && wasDeclared(slot.name()))
                            || draft.columns.stream()
                                    .anyMatch(other -> slot.name().equals(other.origin)))) {
                computed.put(slot.name(), Objects.requireNonNullElse(slot.filled, new Scalar.Missing()));
            }
        }
        return computed;
    }

    /** The key of an index that an SDK has added is a column too, but declaring it must keep its values. */
    private boolean wasDeclared(String name) {
        return draft.before.definition().columns().stream()
                .anyMatch(column -> column.name().equals(name));
    }

    private RowRewrite rewrite() {
        Map<String, Scalar> computed = computed();
        Map<String, Scalar> filled = draft.columns.stream()
                .filter(slot -> slot.filled != null && !computed.containsKey(slot.name()))
                .collect(Collectors.toMap(Slot::name, slot -> slot.filled));
        Set<String> removed = new HashSet<>(draft.before.rules().packed().keySet());
        removed.add(PackedKey.ROW_ID);
        removed.removeIf(attribute -> draft.packed.containsKey(attribute)
                || key.contains(attribute)
                || (attribute.equals(PackedKey.ROW_ID)
                        && !draft.before.primaryKey().isEmpty()));
        draft.before.definition().columns().stream()
                .map(ColumnDefinition::name)
                .filter(column -> draft.slot(column).isEmpty()
                        && (draft.isSqlTable() || draft.columns.stream().anyMatch(slot -> column.equals(slot.origin))))
                .forEach(removed::add);
        String numbered = draft.columns.stream()
                .filter(slot -> draft.newSequence != null
                        && slot.definition.byDefault() instanceof ColumnDefault.Identity
                        && (slot.origin == null || draft.options.containsKey(TableTraits.AUTO_INCREMENT_TAG)))
                .findFirst()
                .map(Slot::name)
                .orElse(null);
        return new RowRewrite(
                renamed(),
                computed,
                filled,
                numbered,
                removed,
                draft.columns.stream()
                        .filter(slot -> slot.becomesRequired
                                && !(slot.filled instanceof Scalar.Constant constant
                                        && Truth.isKnown(constant.value())))
                        .map(Slot::name)
                        .collect(Collectors.toSet()),
                Stream.concat(
                                draft.constraints.stream()
                                        .filter(each -> each.isEnforced()
                                                && draft.checked.contains(each.name())
                                                && !(each instanceof TableConstraint.Unique
                                                        && each.id() == TableConstraint.NO_GUARDS))
                                        .map(TableConstraint::name),
                                Stream.concat(
                                        Stream.of(draft.keyName()).filter(name -> changesPlaces()),
                                        draft.columns.stream()
                                                        .anyMatch(slot -> slot.userType instanceof Domain
                                                                && (slot.origin == null
                                                                        || slot.checksDomain
                                                                        || slot.computed != null))
                                                ? draft.declarations().domainChecks().keySet().stream()
                                                : Stream.empty()))
                        .collect(Collectors.toSet()),
                referrers.stream()
                        .flatMap(found -> found.referenced().stream())
                        .filter(computed::containsKey)
                        .collect(Collectors.toSet()));
    }
}
