package io.partita.planner.binder.definition.sketch;

import io.partita.engine.api.Capabilities;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.VectorIndex;
import io.partita.engine.api.validation.TableValidation;
import io.partita.parser.StatementFormatter;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.expression.ColumnScope;
import io.partita.planner.binder.expression.ExpressionBinder;
import io.partita.planner.binder.expression.StoredExpressions;
import io.partita.planner.catalog.Sequence;
import io.partita.planner.catalog.constraint.CatalogNotes;
import io.partita.planner.catalog.constraint.Declarations;
import io.partita.planner.catalog.constraint.PackedKey;
import io.partita.planner.catalog.constraint.PendingChange;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.constraint.TableRules;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.Ordering;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableColumns;
import io.partita.planner.catalog.table.TableKeys;
import io.partita.planner.catalog.table.TableTraits;
import io.partita.planner.plans.CapacityPlan;
import io.partita.planner.plans.Plan;
import io.partita.planner.values.aggregate.RunningSum;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.FoldedCase;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.implicit.ClockReading;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.UserType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A table while a statement declares or changes it, with what that means for the rows that it has. For one thread. */
public final class TableSketch {
    public final Binding binding;

    /** Null for a new table. */
    public final @Nullable SqlTable before;

    public final SketchNotes notes;
    public final List<Slot> columns = new ArrayList<>();
    public final List<IndexDefinition> indexes = new ArrayList<>();
    public final List<VectorIndex> vectorIndexes = new ArrayList<>();
    public final List<TableConstraint> constraints = new ArrayList<>();
    public final Map<String, PackedKey> packed = new HashMap<>();
    public final Map<String, String> options = new HashMap<>();
    public final List<String> stamped = new ArrayList<>();
    public final List<String> sequences = new ArrayList<>();
    public final Map<String, List<String>> idleIndexes = new HashMap<>();
    public final Map<String, CapacityPlan> indexCapacity = new HashMap<>();

    /** The new indexes with {@code validate = false}. */
    public final Set<String> unvalidatedIndexes = new HashSet<>();

    /** The constraints that existing rows must keep, and those whose guards are built again. */
    public final Set<String> checked = new HashSet<>();

    public final Set<String> rebuilt = new HashSet<>();

    /** The foreign keys of other tables that go. */
    public final List<PendingChange.Follower> dropped = new ArrayList<>();

    /** The sequences of further SERIAL columns, which are created first. */
    public final List<Plan.Defining> preceding = new ArrayList<>();

    /** What follows the change of the table. */
    public final List<Plan.Defining> following = new ArrayList<>();

    public String name;

    public @Nullable String comment;

    /** The columns of the primary key; none for a table without one. */
    public List<String> key = List.of();

    public KeyOrder keyOrder = KeyOrder.NONE;

    public @Nullable Sequence newSequence;

    /** Whether the statement says CONCURRENTLY. */
    public boolean isConcurrent;

    /** Whether the statement has given the table a primary key, and no name for it. */
    public boolean hasUnnamedKey;

    /** The former names of the columns that no view may use any more, and of those whose views are dropped. */
    public final Set<String> restricted = new HashSet<>();

    public final Set<String> cascading = new HashSet<>();

    /** The sequences that lose their columns, each with whether the statement says CASCADE. */
    public final Map<String, Boolean> orphans = new TreeMap<>();

    /** The sequences that a later step of the statement gives their names. */
    public final Set<String> comingSequences = new HashSet<>();

    private @Nullable MadeNames madeNames;
    private int lastId;
    private @Nullable Boolean keepsRules;

    /** What gives ranges of the primary key. */
    public enum KeyOrder {
        NONE,
        STORE,
        /** The ordered index {@link Ordering#KEY_INDEX}. */
        INDEX,
        /** The same as an index of buckets. */
        BUCKETS
    }

    /** A column, and where its values come from. */
    public static final class Slot {
        public ColumnDefinition definition;

        /** The attribute that has them now, or null for a new column. */
        public @Nullable String origin;

        /** Over the row as it is now, or null if they stay as they are. */
        public @Nullable Scalar computed;

        /** For the rows that lack a new column. */
        public @Nullable Scalar filled;

        /** Its enum or domain, or the enum of its elements. */
        public @Nullable UserType userType;

        /** The expression of a generated column. */
        public @Nullable String generated;

        /** The declared type for which its own stands in. */
        public @Nullable String alias;

        /** The name of the enum or domain that its default has a constant of. */
        public @Nullable String defaultType;

        public boolean becomesRequired;

        /** Whether the rows have to pass the checks of its domain again. */
        public boolean checksDomain;

        public Slot(ColumnDefinition definition, @Nullable String origin) {
            this.definition = definition;
            this.origin = origin;
        }

        public String name() {
            return definition.name();
        }

        public boolean isRequired() {
            return definition.nullability() == ColumnDefinition.Nullability.NOT_NULL;
        }

        boolean ignoresCase() {
            return definition.typeName().startsWith(FoldedCase.TYPE);
        }

        /** Whether its values can be those of a key attribute. */
        public boolean isPlain() {
            return definition.type().mayBeKey() && !ignoresCase();
        }

        public boolean isPackable() {
            return definition.type().mayBeKey() || definition.type() == AttributeType.BOOL;
        }

        /** Whether it holds JSON, a map or a list. Guards can keep those unique, but no index has them. */
        public boolean holdsDocuments() {
            return definition.type() == AttributeType.M || definition.type() == AttributeType.L;
        }

        public KeyAttribute attribute() {
            return new KeyAttribute(name(), definition.type());
        }
    }

    /** A new table. */
    public TableSketch(Binding binding, String name) {
        this.binding = binding;
        this.before = null;
        this.notes = new SketchNotes(this, CatalogNotes.NONE);
        this.name = name;
    }

    public TableSketch(Binding binding, SqlTable table) {
        this.binding = binding;
        this.before = table;
        this.name = table.name();
        TableDefinition definition = table.definition();
        TableRules rules = TableRules.of(definition.schema());
        definition.columns().forEach(column -> columns.add(new Slot(column, column.name())));
        indexes.addAll(definition.indexes());
        vectorIndexes.addAll(definition.vectorIndexes());
        constraints.addAll(rules.constraints());
        packed.putAll(rules.packed());
        options.putAll(definition.schema().options());
        stamped.addAll(rules.stamped());
        notes = new SketchNotes(this, rules.declarations().notes());
        idleIndexes.putAll(rules.declarations().idleIndexes());
        for (Slot slot : columns) {
            slot.userType = rules.declarations().types().get(slot.name());
            slot.alias = rules.declarations().notes().aliases().get(slot.name());
            slot.generated = rules.declarations().generated().get(slot.name());
            slot.defaultType = rules.declarations().notes().defaultTypes().get(slot.name());
        }
        sequences.addAll(rules.sequences());
        comment = definition.comment();
        key = table.primaryKey();
        keyOrder = definition.key().ordered()
                ? KeyOrder.STORE
                : Ordering.isDefaultOfIndexes(definition)
                        ? KeyOrder.INDEX
                        : Ordering.hasOrderedKey(definition) ? KeyOrder.BUCKETS : KeyOrder.NONE;
        lastId = rules.lastId();
    }

    public boolean isSqlTable() {
        return before == null ? options.containsKey(TableTraits.KIND_TAG) : before.isSqlTable();
    }

    /** Whether this client can store more than tags hold. */
    public boolean keepsRules() {
        if (keepsRules == null) {
            keepsRules = before == null
                    ? binding.catalog().keepsRules()
                    : !before.definition().rules().isEmpty()
                            || binding.catalog().keepsRules(before);
        }
        return keepsRules;
    }

    /** Whether a new global index is ordered unless it says otherwise. */
    public boolean ordersIndexes() {
        return keyOrder == KeyOrder.STORE || keyOrder == KeyOrder.INDEX;
    }

    public boolean storeOrdersKeys() {
        return binding.catalog().capabilities().orderedKeys();
    }

    public long globalIndexes() {
        return indexes.stream().filter(IndexDefinition::isGlobal).count();
    }

    public int mostIndexes() {
        Capabilities store = binding.catalog().capabilities();
        return store.hasGate() && !binding.options().transactions().hasAmazonLimits()
                ? TableValidation.mostGlobalIndexes(options)
                : TableValidation.MAX_GLOBAL_INDEXES;
    }

    public int nextId() {
        return ++lastId;
    }

    public int lastId() {
        return lastId;
    }

    public Optional<Slot> find(Identifier column) {
        return slot(names().find(column, columnNames()));
    }

    private List<String> columnNames() {
        return columns.stream().map(Slot::name).toList();
    }

    public Optional<Slot> slot(@Nullable String column) {
        return columns.stream().filter(slot -> slot.name().equals(column)).findFirst();
    }

    /**
     * Finds a column that the statement needs.
     *
     * @throws QueryException UNKNOWN_COLUMN
     */
    public Slot existing(Identifier column, String cure) {
        String hint = WrittenNames.hint(column, columnNames());
        return find(column)
                .orElseThrow(() -> new QueryException(
                        QueryErrorCode.UNKNOWN_COLUMN,
                        "table " + name + " declares no column " + column.text() + (hint.isEmpty() ? cure : hint),
                        column.position()));
    }

    public Slot existing(Identifier column) {
        return existing(
                column, before == null ? "; add it to the columns with its type" : "; declare it with ADD COLUMN");
    }

    /** The declared columns, and the key attributes of a table that declares none. */
    public ColumnScope scope() {
        KeySchema any = before == null || before.isSqlTable()
                ? new KeySchema(new KeyAttribute(PackedKey.ROW_ID, AttributeType.B), null)
                : before.definition().key();
        List<Column> known = TableColumns.of(
                new TableDefinition(
                        name, any, columns.stream().map(slot -> slot.definition).toList(), indexes, Map.of()),
                declarations());
        boolean hasJson = binding.has(Meaning.JSON_VALUES) && (before == null || before.isSqlTable());
        return new ColumnScope(
                name, hasJson ? known.stream().map(Column::withJsonType).toList() : known);
    }

    /** A binder for expressions of the columns of this table. Those of a document table have the rules of documents. */
    public ExpressionBinder expressions(ColumnScope scope) {

        return new ExpressionBinder((isSqlTable() ? binding : binding.withDocumentRules(true)).fixed(), scope);
    }

    /**
     * An expression of a rule as the text that is stored.
     *
     * @param isStored whether keys are made of it, so that it must always give the same value
     */
    public String text(Expression written, boolean isCondition, boolean isStored) {
        ColumnScope scope = scope();
        Expression expression = withExactNames(scope.unqualified(written));
        ExpressionBinder binder = expressions(scope);
        Scalar bound = isCondition ? binder.condition(expression) : binder.bind(expression);
        if (varies(bound, isStored)) {
            throw Refusal.invalid(
                    "this expression must always give the same value for a row, so it cannot draw numbers or name the user"
                            + (isStored ? " or read the clock" : ""),
                    expression.position());
        }
        return RuleText.renamed(
                TypesInRules.withoutUserTypes(
                        StatementFormatter.format(new StoredExpressions(binder.binding(), scope).stored(expression)),
                        binding,
                        expression.position()),
                scope::name);
    }

    /** Paths keep their case in the parser, and their binder takes any case. */
    Expression withExactNames(Expression expression) {
        List<Identifier> inexact = RuleText.roots(expression).stream()
                .filter(root -> names().areExact()
                        && scope().find(root)
                                .filter(column ->
                                        !column.name().equals(root.folded().text()))
                                .isPresent())
                .toList();
        inexact.forEach(this::existing);
        return inexact.isEmpty()
                ? expression
                : RuleText.parse(RuleText.renamed(
                        StatementFormatter.format(expression),
                        root -> root.folded().text()));
    }

    private static boolean varies(Scalar scalar, boolean withTime) {
        return (withTime && scalar instanceof Scalar.Now)
                || (scalar instanceof Scalar.Call call
                        && ((!call.function().isDeterministic()
                                        && !(call.function() instanceof ClockReading
                                                || call.function() instanceof RunningSum))
                                || call.operands().stream().anyMatch(operand -> varies(operand, withTime))));
    }

    public Declarations declarations() {
        return new Declarations(
                columns.stream()
                        .filter(slot -> slot.userType != null)
                        .collect(Collectors.toMap(Slot::name, slot -> slot.userType)),
                columns.stream()
                        .filter(slot -> slot.generated != null)
                        .collect(Collectors.toMap(Slot::name, slot -> slot.generated)),
                idleIndexes,
                notes.result());
    }

    /** Changes the text of each expression over its columns. The edit gives null for null. */
    public void editRules(UnaryOperator<@Nullable String> edit) {
        constraints.replaceAll(each -> each instanceof TableConstraint.Check check
                ? new TableConstraint.Check(check.name(), check.isEnforced(), edit.apply(check.condition()))
                : each instanceof TableConstraint.Unique unique ? unique.edited(edit) : each);
        packed.replaceAll((attribute, each) ->
                new PackedKey(each.parts().stream().map(edit).toList(), edit.apply(each.condition())));
        columns.forEach(slot -> slot.generated = edit.apply(slot.generated));
    }

    /** The plan of the table, with what precedes and follows it. */
    public Plan.Defining around(Plan.Defining own) {
        Plan.Defining plan = own instanceof Plan.ChangingTable change && !unvalidatedIndexes.isEmpty()
                ? change.withRows(change.rows().withUnvalidated(Set.copyOf(unvalidatedIndexes)))
                : own;
        return preceding.isEmpty() && following.isEmpty()
                ? plan
                : new Plan.InOrder(Stream.of(preceding, List.of(plan), following)
                        .flatMap(List::stream)
                        .toList());
    }

    public String keyName() {
        return TableKeys.keyName(name, options);
    }

    /** The names of its constraints and indexes. */
    public List<String> partNames() {
        return Stream.of(
                        constraints.stream().map(TableConstraint::name),
                        idleIndexes.keySet().stream(),
                        vectorIndexes.stream().map(VectorIndex::name),
                        indexes.stream().map(IndexDefinition::name))
                .flatMap(Function.identity())
                .distinct()
                .toList();
    }

    /** The names that PostgreSQL would list as indexes: those of its keys too, but none that only serves the store. */
    public Set<String> indexNames() {
        Set<String> names = partIndexNames();
        if (!key.isEmpty()) {
            names.add(keyName());
        }
        return names;
    }

    /** The same without its primary key. */
    Set<String> partIndexNames() {
        Set<String> names = new TreeSet<>(idleIndexes.keySet());
        vectorIndexes.forEach(index -> names.add(index.name()));
        indexes.stream()
                .filter(index -> !Ordering.isKeyIndex(index)
                        && !index.name().endsWith(TableKeys.SIBLING)
                        && TableKeys.uniqueOf(index, constraints).isEmpty())
                .forEach(index -> names.add(index.name()));
        constraints.stream()
                .filter(TableConstraint.Unique.class::isInstance)
                .forEach(unique -> names.add(unique.name()));
        return names;
    }

    /** Whether a part of a unique constraint is a column of documents. */
    public boolean hasDocuments(List<String> parts) {
        return isSqlTable()
                && keepsRules()
                && parts.stream()
                        .flatMap(part -> slot(RuleText.column(part)).stream())
                        .anyMatch(Slot::holdsDocuments);
    }

    public WrittenNames names() {
        return new WrittenNames(binding, isSqlTable());
    }

    public MadeNames madeNames() {
        if (madeNames == null) {
            madeNames = new MadeNames(this);
        }
        return madeNames;
    }
}
