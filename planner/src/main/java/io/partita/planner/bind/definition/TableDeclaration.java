package io.partita.planner.bind.definition;

import io.partita.engine.api.capacity.Dimension;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.table.StreamSettings;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSettings;
import io.partita.engine.api.table.TimeToLive;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Statement;
import io.partita.parser.syntax.Statement.ColumnDeclaration;
import io.partita.parser.syntax.Statement.CreateTable;
import io.partita.parser.syntax.Statement.IndexDeclaration;
import io.partita.parser.syntax.Statement.KeyRole;
import io.partita.planner.model.catalog.Column;
import io.partita.planner.model.catalog.NameCase;
import io.partita.planner.model.catalog.NameMatch;
import io.partita.planner.model.catalog.Sequence;
import io.partita.planner.model.catalog.TableTraits;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.plan.CapacityPlan;
import io.partita.planner.model.plan.Plan;
import io.partita.planner.model.plan.TableSwitches;
import io.partita.planner.model.session.Execution.Warning;
import io.partita.planner.model.type.SqlType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** CREATE TABLE to a table definition, in both spellings of the key. */
final class TableDeclaration {
    private static final String CURE = "write one column as name TYPE PARTITION KEY, or add PRIMARY KEY (name)";

    private final CreateTable statement;
    private final Map<String, ColumnDeclaration> declarations = new LinkedHashMap<>();
    private final List<ColumnDefinition> columns = new ArrayList<>();
    private final List<Column> known = new ArrayList<>();

    private final ColumnBinder binder;
    private final Consumer<Warning> warnings;

    TableDeclaration(CreateTable statement, ColumnBinder binder, Consumer<Warning> warnings) {
        this.statement = statement;
        this.binder = binder;
        this.warnings = warnings;
    }

    Plan bind() {
        statement.columns().forEach(this::declare);
        Sequence sequence = sequence();
        KeySchema key = key();
        uniqueKeys().forEach(new KeyConstraints(key, known)::checkUnique);
        Map<String, String> tags = new HashMap<>(TableOptions.tags(statement.options()));
        tags.putIfAbsent(NameCase.TAG, NameCase.of(statement.table()).text());
        if (only(KeyRole.PARTITION_KEY) == null) {
            tags.put(TableTraits.KIND_TAG, TableTraits.SQL);
        }
        TableDefinition definition = new TableDefinition(statement.table().text(), key, columns, indexes(key), tags);
        TableSwitches switches = SwitchOptions.bind(statement.options(), definition);
        StreamSettings stream = Objects.requireNonNullElse(switches.stream(), StreamSettings.NONE);
        return new Plan.CreatingTable(
                withCapacity(definition.withSettings(TableSettings.DEFAULT.withStream(stream))),
                statement.ifNotExists(),
                sequence,
                Objects.requireNonNullElse(switches.timeToLive(), TimeToLive.NONE),
                Objects.requireNonNullElse(switches.recoveryDays(), 0));
    }

    private TableDefinition withCapacity(TableDefinition plain) {
        TableDefinition table = withCapacity(plain, Dimension.TABLE, statement.options());
        for (IndexDeclaration index : statement.indexes()) {
            table = withCapacity(table, index.name().text(), index.options());
        }
        return table;
    }

    private static TableDefinition withCapacity(TableDefinition table, String index, List<Statement.Option> options) {
        CapacityPlan plan = BillingOptions.bindNew(options, index, table);
        return plan.equals(CapacityPlan.NONE) ? table : BillingOptions.after(table, plan, index, options);
    }

    private @Nullable Sequence sequence() {
        Sequence sequence = null;
        for (ColumnDeclaration column : statement.columns()) {
            if (column.identity().isPresent()) {
                if (sequence != null) {
                    throw Refusal.invalid("a table has at most one identity column", column.position());
                }
                Statement.Numbering numbering = column.identity().get().numbering();
                sequence = new Sequence(
                        ColumnBinder.sequenceName(statement.table().text(), column),
                        numbering.start(),
                        numbering.increment(),
                        0);
            }
        }
        return sequence;
    }

    private Stream<List<Identifier>> uniqueKeys() {
        return Stream.concat(
                columnsThat(ColumnDeclaration::unique),
                statement.uniqueKeys().stream().map(Statement.KeyConstraint::columns));
    }

    private Stream<List<Identifier>> columnsThat(Predicate<ColumnDeclaration> test) {
        return statement.columns().stream().filter(test).map(column -> List.of(column.name()));
    }

    private void declare(ColumnDeclaration declaration) {
        Identifier name = declaration.name();
        if (declarations.put(name.text(), declaration) != null) {
            throw Refusal.twice("column", name);
        }

        SqlType type = KnownAttributeTypes.resolve(declaration.type());
        String text = KnownAttributeTypes.text(declaration.type());
        columns.add(binder.bind(declaration, statement.table().text()));
        known.add(new Column(name.text(), type, text, Column.Origin.DECLARED));
    }

    private KeySchema key() {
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
        if (!statement.primaryKey().isEmpty()) {
            return keyOfConstraint(statement.primaryKey(), first == null ? sort : first);
        } else if (first == null && sort == null) {
            return impliedKey();
        } else if (first == null) {
            throw withoutKey();
        }
        return new KeySchema(attribute(first), sort == null ? null : attribute(sort));
    }

    /** The key of a table that declares none: the columns that are most likely to tell its rows apart. */
    private KeySchema impliedKey() {
        List<Identifier> names = Stream.of(
                        uniqueKeys().filter(unique -> unique.size() <= 2),
                        columnsThat(column -> column.identity().isPresent()),
                        columnsThat(column ->
                                mayBeKey(column) && column.name().text().equalsIgnoreCase("id")),
                        columnsThat(TableDeclaration::mayBeKey))
                .flatMap(Function.identity())
                .findFirst()
                .orElseThrow(this::withoutKey);
        warnings.accept(new Warning(
                Warning.IMPLIED_KEY,
                "the table " + statement.table().text() + " declares no key, so its key is "
                        + names.stream().map(Identifier::text).collect(Collectors.joining(", ", "(", ")"))
                        + ": unique, never NULL and not updated; declare a PRIMARY KEY to choose another"));
        return keyOfConstraint(names, null);
    }

    private static boolean mayBeKey(ColumnDeclaration column) {
        return KnownAttributeTypes.stored(KnownAttributeTypes.resolve(column.type()), column.type())
                .mayBeKey();
    }

    private QueryException withoutKey() {
        return Refusal.invalid(
                "the table " + statement.table().text() + " has no partition key; " + CURE,
                statement.table().position());
    }

    private @Nullable ColumnDeclaration only(KeyRole role) {
        ColumnDeclaration found = null;
        for (ColumnDeclaration column : statement.columns()) {
            if (column.key().equals(Optional.of(role))) {
                if (found != null) {
                    throw Refusal.invalid(
                            "the table has two columns with " + role.name().replace('_', ' ') + ", "
                                    + found.name().text() + " and "
                                    + column.name().text() + "; it can have one",
                            column.position());
                }
                found = column;
            }
        }
        return found;
    }

    private KeySchema keyOfConstraint(List<Identifier> names, @Nullable ColumnDeclaration marked) {
        if (marked != null) {
            throw Refusal.invalid(
                    "the key is declared twice, by column " + marked.name().text() + " and by PRIMARY KEY (…)",
                    names.get(0).position());
        } else if (names.size() > 2) {
            throw Refusal.invalid(
                    "a primary key has a partition key and at most one sort key, not " + names.size() + " columns",
                    names.get(2).position());
        } else if (names.size() == 2 && names.get(0).text().equals(names.get(1).text())) {
            throw Refusal.twice("key column", names.get(1));
        }
        return new KeySchema(keyColumn(names.get(0)), names.size() == 2 ? keyColumn(names.get(1)) : null);
    }

    private KeyAttribute keyColumn(Identifier name) {
        Optional<Column> column = new KnownAttributeTypes(() -> known).find(name);
        ColumnDeclaration declaration =
                column.map(found -> declarations.get(found.name())).orElse(null);
        if (declaration == null) {
            throw Refusal.invalid(
                    "the key column " + name.text() + " is not declared; add it to the columns with its type",
                    name.position());
        }
        return attribute(declaration);
    }

    private static KeyAttribute attribute(ColumnDeclaration column) {
        SqlType type = KnownAttributeTypes.resolve(column.type());
        return KeyAttributes.of(
                column.name().text(),
                KnownAttributeTypes.stored(type, column.type()),
                column.type().position());
    }

    private List<IndexDefinition> indexes(KeySchema key) {
        IndexBinder indexBinder = new IndexBinder(key, new KnownAttributeTypes(() -> known));
        List<IndexDefinition> indexes = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (IndexDeclaration declaration : statement.indexes()) {
            if (NameMatch.of(declaration.name(), names).found() != null) {
                throw Refusal.twice("index", declaration.name());
            }
            names.add(declaration.name().text());
            indexes.add(indexBinder.bind(declaration));
        }
        return indexes;
    }
}
