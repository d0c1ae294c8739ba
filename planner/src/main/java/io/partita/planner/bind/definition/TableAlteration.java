package io.partita.planner.bind.definition;

import io.partita.engine.api.capacity.Dimension;
import io.partita.engine.api.table.ColumnDefault;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.ColumnDefinition.Nullability;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSchema;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Statement;
import io.partita.parser.syntax.Statement.Alteration;
import io.partita.parser.syntax.Statement.ColumnDeclaration;
import io.partita.planner.model.catalog.NameCase;
import io.partita.planner.model.catalog.NameMatch;
import io.partita.planner.model.catalog.SqlCatalog;
import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.expression.Scalar;
import io.partita.planner.model.plan.CapacityPlan;
import io.partita.planner.model.plan.Plan;
import io.partita.planner.model.plan.TableSwitches;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * ALTER TABLE of declared columns, options and the name. The items stay as they are, but for the default of a new
 * column; a column that is dropped is only not declared any more.
 */
final class TableAlteration {
    private final TableDefinition table;
    private final long version;
    private final List<ColumnDefinition> columns;
    private final Map<String, String> tags = new HashMap<>();
    private final Map<String, Scalar> backfill = new HashMap<>();
    private final ColumnBinder binder;
    private final SqlCatalog catalog;
    private final KeyConstraints constraints;
    private TableSwitches switches = TableSwitches.NONE;
    private @Nullable String name;
    private @Nullable String comment;

    /** The table with its auto scaling after the options so far; null until one of them needs it. */
    private @Nullable TableDefinition billed;

    TableAlteration(SqlTable table, ColumnBinder binder, SqlCatalog catalog) {
        this.catalog = catalog;
        this.table = table.description().definition();
        this.version = table.description().schemaStatus().version();
        this.columns = new ArrayList<>(this.table.columns());
        this.comment = this.table.comment();
        this.binder = binder;
        this.constraints = new KeyConstraints(this.table.key(), table.columns());
    }

    /**
     * The plan of all changes together.
     *
     * @throws QueryException if one of them makes no sense
     */
    Plan bind(List<Alteration> alterations) {
        alterations.forEach(this::add);
        return plan();
    }

    /** The plan of COMMENT ON. An empty text removes the comment, as NULL does. */
    Plan bind(Statement.Comment statement) {
        String text = statement.text().filter(given -> !given.isEmpty()).orElse(null);
        if (statement.column().isPresent()) {
            ColumnDefinition column = existing(statement.column().get(), "; declare it with ADD COLUMN");
            columns.set(columns.indexOf(column), column.withComment(text));
        } else {
            comment = text;
        }
        return plan();
    }

    private Plan plan() {
        Map<String, String> options = TableSchema.optionsIn(table.tags());
        options.putAll(tags);
        return new Plan.RedefiningTable(
                table.name(), name, new TableSchema(columns, options, comment), version, backfill, switches);
    }

    private void add(Alteration alteration) {
        if (alteration instanceof Statement.AddColumn add) {
            addColumn(add.column());
        } else if (alteration instanceof Statement.DropColumn drop) {
            dropColumn(drop.column());
        } else if (alteration instanceof Statement.KeyConstraint constraint) {
            constraints.check(constraint);
        } else if (alteration instanceof Statement.SetDefault set) {
            change(
                    set.column(),
                    column -> set.value()
                            .map(value -> binder.withDefault(column, value))
                            .orElseGet(() -> column.withDefault(null)));
        } else if (alteration instanceof Statement.DropNotNull drop) {
            change(drop.column(), column -> optional(column, drop));
        } else if (alteration instanceof Statement.SetOptions set) {
            tags.putAll(TableOptions.tags(set.options()));
            TableSchema sofar = new TableSchema(columns, TableSchema.optionsIn(table.tags()), comment);
            switches =
                    SwitchOptions.bind(set.options(), table.withSchema(sofar)).after(switches);
            if (BillingOptions.areAmong(set.options())) {
                setCapacity(set.options(), Dimension.TABLE);
            }
        } else if (alteration instanceof Statement.SetIndexOptions set) {
            setCapacity(set.options(), globalIndex(set.index()));
        } else if (alteration instanceof Statement.RenameTo rename) {
            name = rename.name().text();
            // A table of the protocol stays case-sensitive, so renaming it needs no permission for tags.
            if (!table.columns().isEmpty() || table.tags().containsKey(NameCase.TAG)) {
                tags.putIfAbsent(NameCase.TAG, NameCase.of(rename.name()).text());
            }
        } else {
            throw Refusal.notYet("this change of a table is", alteration.position());
        }
    }

    private void setCapacity(List<Statement.Option> options, String index) {
        TableDefinition before = billed == null ? catalog.withCapacity(table) : billed;
        CapacityPlan plan = BillingOptions.bind(options, index, before);
        BillingOptions.checkScales(plan, catalog, options);
        billed = BillingOptions.after(before, plan, null, options);
        switches = switches.with(plan);
    }

    private String globalIndex(Identifier index) {
        String found = NameMatch.of(
                        index,
                        table.indexes().stream().map(IndexDefinition::name).toList())
                .found();
        if (found == null) {
            throw new QueryException(
                    QueryErrorCode.UNKNOWN_INDEX,
                    "the table " + table.name() + " has no index " + index.text(),
                    index.position());
        } else if (!table.capacityHolders().contains(found)) {
            throw Refusal.invalid("a local index has no options: it uses the capacity of its table", index.position());
        }
        return found;
    }

    private void addColumn(ColumnDeclaration column) {
        Identifier columnName = column.name();
        if (column.key().isPresent()) {
            throw Refusal.invalid(
                    "the key of a table does not change; make another table and INSERT INTO it SELECT * FROM "
                            + table.name(),
                    column.position());
        }
        if (column.identity().isPresent()) {
            throw Refusal.invalid("an identity column is declared with its table, in CREATE TABLE", column.position());
        } else if (column.unique()) {
            constraints.checkUnique(List.of(columnName));
        }
        if (columns.stream().anyMatch(other -> other.name().equals(columnName.text()))) {
            throw Refusal.twice("column", columnName);
        }
        ColumnDefinition definition = binder.bind(column, table.name());
        column.defaultValue().ifPresent(value -> backfill.put(columnName.text(), binder.value(value)));
        keyAttribute(columnName.text())
                .filter(key -> key.type() != definition.type())
                .ifPresent(key -> {
                    throw Refusal.invalid(
                            columnName.text() + " is a " + key.type().words() + " in a key of the table",
                            column.type().position());
                });
        columns.add(definition);
    }

    private void change(Identifier name, UnaryOperator<ColumnDefinition> change) {
        ColumnDefinition column = existing(name, "; declare it with ADD COLUMN");
        if (column.byDefault() instanceof ColumnDefault.Identity) {
            throw Refusal.invalid(
                    "an identity column does not change; ALTER SEQUENCE .. RESTART WITH sets its next value",
                    name.position());
        }
        columns.set(columns.indexOf(column), change.apply(column));
    }

    private ColumnDefinition optional(ColumnDefinition column, Statement.DropNotNull drop) {
        if (table.key().contains(column.name())) {
            throw Refusal.invalid("column " + column.name() + " is in the key, and so never NULL", drop.position());
        }
        return column.nullability() == Nullability.NOT_NULL ? column.withNullability(Nullability.NULLABLE) : column;
    }

    private ColumnDefinition existing(Identifier column, String cure) {
        return find(column)
                .orElseThrow(() -> new QueryException(
                        QueryErrorCode.UNKNOWN_COLUMN,
                        "table " + table.name() + " declares no column " + column.text() + cure,
                        column.position()));
    }

    private Optional<ColumnDefinition> find(Identifier name) {
        String found = NameMatch.of(
                        name, columns.stream().map(ColumnDefinition::name).toList())
                .found();
        return columns.stream().filter(column -> column.name().equals(found)).findFirst();
    }

    private void dropColumn(Identifier column) {
        String columnName = existing(column, "; an attribute of the items goes with UPDATE .. REMOVE")
                .name();
        if (keyAttribute(columnName).isPresent()) {
            throw Refusal.invalid(
                    "column " + columnName + " is in a key of the table or of one of its indexes", column.position());
        }
        columns.removeIf(each -> each.name().equals(columnName));
        backfill.remove(columnName);
    }

    private Optional<KeyAttribute> keyAttribute(String column) {
        return Stream.concat(
                        table.key().attributes().stream(),
                        table.indexes().stream().map(IndexDefinition::key).flatMap(key -> key.attributes().stream()))
                .filter(attribute -> attribute.name().equals(column))
                .findFirst();
    }
}
