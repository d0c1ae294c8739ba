package io.partita.planner.binder.definition;

import io.partita.engine.api.capacity.Dimension;
import io.partita.engine.api.gate.GatedTables;
import io.partita.engine.api.table.StreamSettings;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSchema;
import io.partita.engine.api.table.TableSettings;
import io.partita.engine.api.table.TimeToLive;
import io.partita.parser.syntax.Alteration;
import io.partita.parser.syntax.ConstraintClause;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Statement;
import io.partita.parser.syntax.Statement.ColumnDeclaration;
import io.partita.parser.syntax.Statement.CreateTable;
import io.partita.parser.syntax.Statement.IndexDeclaration;
import io.partita.parser.syntax.Statement.KeyRole;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.definition.index.IdleIndexes;
import io.partita.planner.binder.definition.index.KeyAttributes;
import io.partita.planner.binder.definition.index.VectorIndexAlterations;
import io.partita.planner.binder.definition.option.BillingOptions;
import io.partita.planner.binder.definition.option.OrderedOption;
import io.partita.planner.binder.definition.option.StorageOptions;
import io.partita.planner.binder.definition.option.SwitchOptions;
import io.partita.planner.binder.definition.option.TableOptions;
import io.partita.planner.binder.definition.option.TemporaryOption;
import io.partita.planner.binder.definition.sketch.Refusal;
import io.partita.planner.binder.definition.sketch.TableSketch;
import io.partita.planner.binder.definition.sketch.TableSketch.Slot;
import io.partita.planner.catalog.table.NameCase;
import io.partita.planner.catalog.table.OnCommit;
import io.partita.planner.catalog.table.TableKeys;
import io.partita.planner.catalog.table.TableTraits;
import io.partita.planner.plans.CapacityPlan;
import io.partita.planner.plans.Plan;
import io.partita.planner.plans.TableSwitches;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Meaning;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** CREATE TABLE to a table definition, in both spellings of the key. */
final class TableDeclaration {
    private static final String CURE = "write one column as name TYPE PARTITION KEY, or add PRIMARY KEY (name)";

    private final CreateTable statement;
    private final TableSketch sketch;
    private final List<Statement.Option> options;
    private final Optional<Statement.Option> keyless;
    private final List<LikeClause> likes;
    private final IndexAlterations indexes;
    private final ConstraintAlterations constraints;
    private final ColumnAlterations columns;
    private final List<ConstraintClause> clauses = new ArrayList<>();

    TableDeclaration(CreateTable statement, Binding binding) {
        this.statement = statement;
        this.sketch = new TableSketch(binding, binding.catalog().newName(statement.table()));
        this.indexes = new IndexAlterations(sketch);
        this.constraints = new ConstraintAlterations(sketch, indexes);
        this.columns = new ColumnAlterations(sketch, constraints, indexes);
        statement.columns().forEach(column -> clauses.addAll(column.constraints()));
        clauses.addAll(statement.constraints());
        this.keyless = statement.options().stream()
                .filter(option -> option.name().text().equalsIgnoreCase(TableTraits.KEY_OPTION))
                .findFirst();
        this.options = StorageOptions.without(statement.options(), binding);
        keyless.ifPresent(options::remove);
        TemporaryOption.among(options).ifPresent(option -> {
            options.remove(option);
            sketch.options.put(OnCommit.TAG, TemporaryOption.action(option).name());
        });
        this.likes = statement.likes().stream()
                .map(like -> new LikeClause(like, sketch))
                .toList();
        likes.forEach(like -> like.key().ifPresent(clauses::add));
    }

    /** Adds options that no statement can give. */
    TableDeclaration marked(Map<String, String> tags) {
        sketch.options.putAll(tags);
        return this;
    }

    Plan.Defining bind(Plan.@Nullable Filling filling) {
        options();
        declareColumns();
        statement.following().forEach(option -> take(option, sketch, columns));
        key();
        keyless.ifPresent(this::checkKeyless);
        OrderedOption.among(options).ifPresent(new TableOrdering(sketch, indexes)::set);
        likes.forEach(LikeClause::copyRules);
        // A foreign key may refer to a unique constraint that is written after it.
        withoutRepeatedKeys().stream()
                .filter(clause -> !(clause.rule() instanceof ConstraintClause.Primary))
                .sorted(Comparator.comparing(clause -> clause.rule() instanceof ConstraintClause.References))
                .forEach(constraints::add);
        Map<String, List<Statement.Option>> capacities = new LinkedHashMap<>(Map.of(Dimension.TABLE, options));
        for (IndexDeclaration index : statement.indexes()) {
            if (VectorIndexAlterations.takes(index)) {
                new VectorIndexAlterations(sketch).add(index, false);
            } else if (index.method().isPresent()) {
                new IdleIndexes(sketch).add(index, false);
            } else {
                capacities.put(TableKeys.indexName(indexes.add(index)), index.options());
            }
        }
        TableDefinition definition = new SketchResult(sketch, indexes, statement.position()).definition();
        TableSwitches switches = SwitchOptions.bind(options, definition);
        ExpiryRules.check(sketch, switches, statement.position());
        TableDefinition table = definition.withSettings(TableSettings.DEFAULT
                .withVectorIndexes(definition.vectorIndexes())
                .withStream(Objects.requireNonNullElse(switches.stream(), StreamSettings.NONE)));
        for (Map.Entry<String, List<Statement.Option>> holder : capacities.entrySet()) {
            CapacityPlan plan = BillingOptions.bindNew(holder.getValue(), holder.getKey(), table);
            table = plan.equals(CapacityPlan.NONE)
                    ? table
                    : BillingOptions.after(table, plan, holder.getKey(), holder.getValue());
        }
        Plan.Defining plan = new Plan.CreatingTable(
                table,
                statement.ifNotExists(),
                sketch.newSequence,
                Objects.requireNonNullElse(switches.timeToLive(), TimeToLive.NONE),
                Objects.requireNonNullElse(switches.recoveryDays(), 0),
                filling);
        return sketch.preceding.isEmpty() || sketch.binding.catalog().hasTable(sketch.name)
                ? plan
                : sketch.around(plan);
    }

    /** PostgreSQL makes one index of the keys of a new table that have the same columns. It gets the first name that any of them has. */
    private List<ConstraintClause> withoutRepeatedKeys() {
        if (!sketch.names().areExact()) {
            return clauses;
        }
        List<ConstraintClause> kept = new ArrayList<>();
        Map<List<Object>, Integer> places = new HashMap<>();
        for (ConstraintClause clause : clauses) {
            if (!(clause.rule() instanceof ConstraintClause.Unique unique)
                    || !clause.isEnforced()
                    || clause.timing() != ConstraintClause.Timing.NOT_DEFERRABLE) {
                kept.add(clause);
                continue;
            }
            List<String> parts = unique.columns().stream().map(Identifier::text).toList();
            if (parts.equals(sketch.key) && !unique.nullsAreEqual()) {
                clause.name().filter(name -> sketch.hasUnnamedKey).ifPresent(name -> constraints.nameKey(name.text()));
                continue;
            }
            Integer earlier = places.putIfAbsent(List.of(parts, unique.nullsAreEqual()), kept.size());
            if (earlier == null) {
                kept.add(clause);
            } else if (kept.get(earlier).name().isEmpty()) {
                kept.set(earlier, clause);
            }
        }
        return kept;
    }

    private void checkKeyless(Statement.Option option) {
        if (!sketch.key.isEmpty()
                || !(option.value() instanceof Expression.StringLiteral text)
                || !text.value().equalsIgnoreCase(TableTraits.NO_KEY)) {
            throw Refusal.invalid("primary_key takes only 'none', in a table that declares no key", option.position());
        }
    }

    private void declareColumns() {
        for (int place = 0; place <= statement.columns().size(); place++) {
            for (LikeClause like : likes) {
                if (like.place() == place) {
                    like.copyColumns(columns);
                }
            }
            if (place < statement.columns().size()) {
                columns.declare(statement.columns().get(place));
            }
        }
        statement.columns().forEach(new GeneratedColumns(sketch)::declare);
    }

    private void options() {
        sketch.options.putAll(
                TableOptions.tags(options, sketch.binding.catalog().capabilities(), sketch.binding.options()));
        sketch.options.putIfAbsent(NameCase.TAG, NameCase.of(statement.table()).text());
        if (only(KeyRole.PARTITION_KEY) == null) {
            sketch.options.put(TableTraits.KIND_TAG, TableTraits.SQL);
            if (sketch.binding.hasOnSqlTables(Meaning.STRICT_TABLES)) {
                sketch.options.putIfAbsent(TableTraits.COLUMNS_TAG, TableTraits.CLOSED);
                if (sketch.binding.catalog().capabilities().hasGate()) {
                    sketch.options.putIfAbsent(GatedTables.OPTION, GatedTables.ALWAYS);
                }
            }
            if (sketch.binding.catalog().isOnEngine()
                    && !sketch.binding.options().transactions().hasAmazonLimits()) {
                sketch.options.put(TableSchema.ANY_INDEX_KEYS, "true");
                sketch.keyOrder = TableSketch.KeyOrder.STORE;
            }
        }
    }

    /** Takes an option of MySQL. */
    static void take(Alteration.TableOption option, TableSketch sketch, ColumnAlterations columns) {
        if (option instanceof Alteration.NextNumber number) {
            columns.restart(Optional.empty(), Optional.of(number.next()), number.position());
        } else if (option instanceof Alteration.SetComment comment) {
            sketch.comment = comment.text().isEmpty() ? null : comment.text();
        } else {
            sketch.binding.warnWithoutEffect(((Alteration.WithoutEffect) option).text());
        }
    }

    private void key() {
        ColumnDeclaration partition = only(KeyRole.PARTITION_KEY);
        ColumnDeclaration primary = only(KeyRole.PRIMARY_KEY);
        ColumnDeclaration sort = only(KeyRole.SORT_KEY);
        if (partition != null && primary != null) {
            throw Refusal.invalid(
                    "the table has two partition keys, " + partition.name().text() + " and "
                            + primary.name().text() + "; a PRIMARY KEY column is one too",
                    primary.position());
        }
        ColumnDeclaration first = partition == null ? primary : partition;
        List<ConstraintClause> keys = clauses.stream()
                .filter(clause -> clause.rule() instanceof ConstraintClause.Primary)
                .toList();
        if (keys.size() > 1) {
            throw Refusal.invalid(
                    "the table has a PRIMARY KEY clause already", keys.get(1).position());
        } else if (!keys.isEmpty() && (first != null || sort != null)) {
            throw Refusal.invalid(
                    "the key is declared twice, by column "
                            + (first == null ? sort : first).name().text() + " and by PRIMARY KEY (…)",
                    ((ConstraintClause.Primary) keys.get(0).rule())
                            .columns()
                            .get(0)
                            .position());
        } else if (!keys.isEmpty()) {
            constraints.add(keys.get(0));
        } else if (first != null) {
            sketch.key = Stream.of(first, sort)
                    .filter(Objects::nonNull)
                    .map(this::keyColumn)
                    .toList();
            sketch.hasUnnamedKey = true;
        } else if (sort != null) {
            throw withoutKey();
        }
    }

    private String keyColumn(ColumnDeclaration column) {
        Slot slot = sketch.slot(column.name().text()).orElseThrow();
        if (!sketch.isSqlTable() || !(slot.isPackable() || (slot.holdsDocuments() && sketch.keepsRules()))) {
            KeyAttributes.of(slot.name(), slot.definition.type(), column.type().position());
        }
        return slot.name();
    }

    private QueryException withoutKey() {
        return Refusal.invalid(
                "the table " + sketch.name + " has no partition key; " + CURE,
                statement.table().position());
    }

    private @Nullable ColumnDeclaration only(KeyRole role) {
        List<ColumnDeclaration> marked = statement.columns().stream()
                .filter(column -> column.key().equals(Optional.of(role)))
                .toList();
        if (marked.size() > 1) {
            throw Refusal.invalid(
                    "the table has two columns with " + role.name().replace('_', ' ') + ", "
                            + marked.get(0).name().text() + " and "
                            + marked.get(1).name().text() + "; it can have one",
                    marked.get(1).position());
        }
        return marked.isEmpty() ? null : marked.get(0);
    }
}
