package io.partita.planner.binder.definition;

import io.partita.engine.api.gate.UniqueIndexes;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.ColumnDefault;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSchema;
import io.partita.parser.syntax.Position;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.definition.index.KeyLayout;
import io.partita.planner.binder.definition.sketch.RulesBinder;
import io.partita.planner.binder.definition.sketch.TableSketch;
import io.partita.planner.binder.definition.sketch.TableSketch.Slot;
import io.partita.planner.binder.expression.ColumnScope;
import io.partita.planner.catalog.constraint.PackedKey;
import io.partita.planner.catalog.constraint.PendingChange.Follower;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.constraint.TableConstraint.ForeignKey;
import io.partita.planner.catalog.constraint.TableRules;
import io.partita.planner.catalog.table.TableTraits;
import io.partita.planner.plans.Plan;
import io.partita.planner.plans.RowRewrite;
import io.partita.planner.plans.TableSwitches;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.FoldedCase;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.type.Domain;
import io.partita.planner.values.type.EnumType;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.TypeNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes a definition of a finished sketch, and the plan that takes a table there. */
final class SketchResult {
    private final TableSketch sketch;
    private final Position position;
    private final KeySchema key;
    private final List<Referrers.Found> referrers;

    SketchResult(TableSketch sketch, IndexAlterations indexes, Position position) {
        this.sketch = sketch;
        this.position = position;
        if (sketch.hasUnnamedKey && sketch.names().areExact()) {
            new ConstraintAlterations(sketch, indexes)
                    .nameKey(sketch.madeNames().ofKey(List.of(), "pkey"));
        }
        sketch.madeNames().requireFreeIndexes(position);
        new ColumnSequences(sketch).requireSequences(position);
        this.key = KeyLayout.schema(sketch);
        this.referrers = Referrers.of(sketch);
        new TableOrdering(sketch, indexes).serve(key, position);
        indexes.serveUniques(position);
        indexes.followKey(key);
        indexes.checkCount(position);
        sketch.packed
                .keySet()
                .removeIf(attribute -> !key.contains(attribute)
                        && sketch.indexes.stream()
                                .noneMatch(index -> index.key().contains(attribute)));
        sketch.constraints.replaceAll(this::numbered);
        markInstants();
        new GeneratedColumns(sketch).check(position);
        checkTypedRules();
        refuseIntervalKeys();
        for (Referrers.Found found : referrers) {
            if (found.isHidden()
                    && found.referenced().stream()
                            .allMatch(column -> sketch.slot(column)
                                    .filter(slot -> slot.computed != null)
                                    .isEmpty())) {
                // The referenced columns keep their values.
                continue;
            }
            ColumnScope child = found.child() == null
                    ? sketch.scope()
                    : new ColumnScope(
                            found.child().name(), found.readableChild().columns());
            ConstraintAlterations.checkTypes(
                    found.key().to(sketch.name, found.referenced()), child, sketch.scope(), position);
        }
    }

    /** Keys compare text, in which {@code 2 days} and {@code 48:00:00} differ. */
    private void refuseIntervalKeys() {
        for (Slot slot : sketch.columns) {
            if (TypeNames.find(slot.definition.typeName()) == SqlType.INTERVAL
                    && (sketch.key.contains(slot.name())
                            || sketch.constraints.stream()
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
        if (sketch.columns.stream().anyMatch(slot -> slot.userType instanceof EnumType && slot.computed != null)) {
            ColumnScope scope = sketch.scope();
            sketch.editRules(text -> {
                try {
                    if (text != null) {
                        RulesBinder.expression(text, scope, sketch.binding.catalog());
                    }
                    return text;
                } catch (QueryException unfit) {
                    throw QueryException.of(
                            unfit.code(),
                            "the rule " + text + " of table \"" + sketch.name
                                    + "\" does not fit the new labels; drop it first",
                            position,
                            unfit);
                }
            });
        }
    }

    /** A table holds only instants from the statement on that declares or converts all its TIMESTAMPTZ columns. */
    private void markInstants() {
        List<Slot> zoned = sketch.columns.stream()
                .filter(slot -> TypeNames.ofColumn(slot.definition, sketch.isSqlTable()) == SqlType.TIMESTAMPTZ)
                .toList();
        List<String> unconverted = zoned.stream()
                .filter(slot -> slot.origin != null && slot.computed == null)
                .map(Slot::name)
                .toList();
        if (unconverted.size() == zoned.size() || sketch.options.containsKey(TableTraits.INSTANTS_TAG)) {
            return;
        }
        if (unconverted.isEmpty()) {
            sketch.options.put(TableTraits.INSTANTS_TAG, "true");
        } else {
            sketch.binding
                    .warnings()
                    .add(new Execution.Warning(
                            Execution.Warning.OTHER_TYPE,
                            "table \"" + sketch.name
                                    + "\" is of release 0.3.0, and keeps local times in its TIMESTAMPTZ columns until one statement has"
                                    + " ALTER COLUMN c TYPE TIMESTAMPTZ USING c for all of them; this one leaves out "
                                    + String.join(", ", unconverted)));
        }
    }

    static boolean needsGuards(TableSketch sketch, TableConstraint constraint) {
        if (constraint instanceof TableConstraint.Unique unique) {
            return unique.isEnforced()
                    && (unique.condition() != null
                            || sketch.key.isEmpty()
                            || !unique.parts()
                                    .containsAll(sketch.key.stream()
                                            .map(RuleText::ofName)
                                            .toList()));
        }
        return constraint instanceof ForeignKey && constraint.isEnforced();
    }

    /** Whether the rows get other keys, and so go into another table. */
    private boolean movesRows() {
        return sketch.before != null
                && RowRewrite.movesRows(
                        sketch.before,
                        key,
                        sketch.indexes,
                        sketch.packed,
                        renamed(),
                        computed().keySet());
    }

    private boolean changesPlaces() {
        return sketch.before != null
                && RowRewrite.changesPlaces(
                        sketch.before,
                        key,
                        sketch.indexes,
                        sketch.packed,
                        renamed(),
                        computed().keySet());
    }

    /** Guards name rows by their keys, and are made of their values. So they get a new id if either changes. */
    private TableConstraint numbered(TableConstraint constraint) {
        if (!needsGuards(sketch, constraint)) {
            return constraint.with(constraint.name(), TableConstraint.NO_GUARDS);
        } else if (constraint.id() != TableConstraint.NO_GUARDS
                && !sketch.rebuilt.contains(constraint.name())
                && !changesPlaces()) {
            return losesIndex(constraint) || becomesUnindexed(constraint)
                    ? constraint.with(constraint.name(), sketch.nextId())
                    : constraint;
        } else if (constraint instanceof ForeignKey foreign) {
            return foreign.from(foreign.columns(), !isKeyPrefix(foreign)).with(foreign.name(), sketch.nextId());
        }
        sketch.checked.add(constraint.name());
        return constraint.with(constraint.name(), sketch.nextId());
    }

    /** Whether the change drops or rebuilds an index that may stand for the guards of a constraint, which then have to be written. */
    private boolean losesIndex(TableConstraint constraint) {
        return sketch.before != null
                && sketch.before.definition().indexes().stream()
                        .anyMatch(index -> !sketch.indexes.contains(index)
                                && UniqueIndexes.servedBy(sketch.before.definition(), index)
                                        .contains(AttributeValue.of(constraint.id())));
    }

    /** Queries are going to trust its guards, which lack the rows that SDKs wrote to release 0.3.0. */
    private boolean becomesUnindexed(TableConstraint constraint) {
        return sketch.before != null
                && constraint instanceof TableConstraint.Unique unique
                && unique.isUnindexed()
                && sketch.before.unindexedUniques().stream().noneMatch(former -> former.id() == unique.id());
    }

    /** Whether the children of a parent are a range of the table's key. Values with several spellings are not. */
    private boolean isKeyPrefix(ForeignKey foreign) {
        ColumnScope parent = foreign.parent().equals(sketch.name)
                ? sketch.scope()
                : new ColumnScope(
                        foreign.parent(),
                        sketch.binding.catalog().table(foreign.parent()).columns());
        ConstraintAlterations.checkTypes(foreign, sketch.scope(), parent, position);
        boolean isExact = foreign.referenced().stream()
                .map(column -> parent.column(column).orElseThrow())
                .noneMatch(column -> column.declaredType().startsWith(FoldedCase.TYPE)
                        || column.type().isTimestamp());
        return isExact
                && Set.copyOf(foreign.columns())
                        .equals(sketch.key.stream()
                                .limit(foreign.columns().size())
                                .collect(Collectors.toSet()));
    }

    /** The schema record. */
    TableSchema schema() {
        TableRules former = sketch.before == null ? TableRules.NONE : sketch.before.rules();
        TableRules rules = new TableRules(
                sketch.constraints,
                sketch.packed,
                sketch.stamped,
                sketch.declarations(),
                sketch.sequences.stream().distinct().toList(),
                former.referrers(),
                sketch.lastId(),
                former.childVersion(),
                former.guards(),
                null);
        return rules.in(new TableSchema(
                sketch.columns.stream().map(slot -> slot.definition).toList(), sketch.options, sketch.comment));
    }

    TableDefinition definition() {
        TableDefinition base =
                sketch.before == null ? TableDefinition.of(sketch.name, key) : sketch.before.definition();
        TableDefinition definition = new TableDefinition(
                        sketch.name,
                        key,
                        List.of(),
                        sketch.indexes,
                        base.tags(),
                        base.settings().withVectorIndexes(sketch.vectorIndexes))
                .withSchema(schema());
        ReplicaRules.check(sketch, definition, movesRows(), position);
        return definition;
    }

    Plan.Defining change(TableSwitches switches) {
        List<Follower> followers = new ArrayList<>(sketch.dropped);
        referrers.stream()
                .filter(found -> found.child() != null
                        && (!found.key().parent().equals(sketch.name)
                                || !found.key().referenced().equals(found.referenced())))
                .forEach(found -> followers.add(new Follower(
                        found.readableChild().name(), found.key().name(), sketch.name, found.referenced())));
        Plan.Defining change = new Plan.ChangingTable(
                sketch.before,
                definition(),
                keptColumns(),
                rewrite(),
                followers,
                sketch.newSequence,
                sketch.indexCapacity,
                switches,
                new Plan.LostColumns(sketch.restricted, sketch.cascading),
                sketch.isConcurrent);
        return sketch.around(change);
    }

    private Map<String, String> keptColumns() {
        return sketch.columns.stream()
                .filter(slot -> slot.origin != null)
                .collect(Collectors.toMap(slot -> slot.origin, Slot::name));
    }

    private Map<String, String> renamed() {
        return sketch.columns.stream()
                .filter(slot -> slot.computed == null && slot.origin != null && !slot.origin.equals(slot.name()))
                .collect(Collectors.toMap(Slot::name, slot -> slot.origin));
    }

    /** A new column with the former name of another one starts empty. */
    private Map<String, Scalar> computed() {
        Map<String, Scalar> computed = new HashMap<>();
        for (Slot slot : sketch.columns) {
            if (slot.computed != null) {
                computed.put(slot.name(), slot.computed);
            } else if (slot.origin == null
                    && ((sketch.isSqlTable() && wasDeclared(slot.name()))
                            || sketch.columns.stream()
                                    .anyMatch(other -> slot.name().equals(other.origin)))) {
                computed.put(slot.name(), Objects.requireNonNullElse(slot.filled, new Scalar.Missing()));
            }
        }
        return computed;
    }

    /** The key of an index that an SDK has added is a column too, but declaring it must keep its values. */
    private boolean wasDeclared(String name) {
        return sketch.before.definition().columns().stream()
                .anyMatch(column -> column.name().equals(name));
    }

    private RowRewrite rewrite() {
        Map<String, Scalar> computed = computed();
        Map<String, Scalar> filled = sketch.columns.stream()
                .filter(slot -> slot.filled != null && !computed.containsKey(slot.name()))
                .collect(Collectors.toMap(Slot::name, slot -> slot.filled));
        Set<String> removed = new HashSet<>(sketch.before.rules().packed().keySet());
        removed.add(PackedKey.ROW_ID);
        removed.removeIf(attribute -> sketch.packed.containsKey(attribute)
                || key.contains(attribute)
                || (attribute.equals(PackedKey.ROW_ID)
                        && !sketch.before.primaryKey().isEmpty()));
        sketch.before.definition().columns().stream()
                .map(ColumnDefinition::name)
                .filter(column -> sketch.slot(column).isEmpty())
                .forEach(removed::add);
        String numbered = sketch.columns.stream()
                .filter(slot -> sketch.newSequence != null
                        && slot.definition.byDefault() instanceof ColumnDefault.Identity
                        && (slot.origin == null || sketch.options.containsKey(TableTraits.AUTO_INCREMENT_TAG)))
                .findFirst()
                .map(Slot::name)
                .orElse(null);
        return new RowRewrite(
                renamed(),
                computed,
                filled,
                numbered,
                removed,
                sketch.columns.stream()
                        .filter(slot -> slot.becomesRequired
                                && !(slot.filled instanceof Scalar.Constant constant
                                        && Truth.isKnown(constant.value())))
                        .map(Slot::name)
                        .collect(Collectors.toSet()),
                Stream.concat(
                                sketch.constraints.stream()
                                        .filter(each -> each.isEnforced()
                                                && sketch.checked.contains(each.name())
                                                && !(each instanceof TableConstraint.Unique
                                                        && each.id() == TableConstraint.NO_GUARDS))
                                        .map(TableConstraint::name),
                                Stream.concat(
                                        Stream.of(sketch.keyName()).filter(name -> changesPlaces()),
                                        sketch.columns.stream()
                                                        .anyMatch(slot -> slot.userType instanceof Domain
                                                                && (slot.origin == null
                                                                        || slot.checksDomain
                                                                        || slot.computed != null))
                                                ? sketch.declarations().domainChecks().keySet().stream()
                                                : Stream.empty()))
                        .collect(Collectors.toSet()),
                referrers.stream()
                        .flatMap(found -> found.referenced().stream())
                        .filter(computed::containsKey)
                        .collect(Collectors.toSet()));
    }
}
