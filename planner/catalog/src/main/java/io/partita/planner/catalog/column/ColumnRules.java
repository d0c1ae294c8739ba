package io.partita.planner.catalog.column;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.VectorIndex;
import io.partita.planner.catalog.column.ColumnRule.Role;
import io.partita.planner.catalog.constraint.Declarations;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.table.TableTraits;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.form.TimeForm;
import io.partita.planner.values.implicit.JsonCoercion;
import io.partita.planner.values.row.Hidden;
import io.partita.planner.values.session.Execution.Warning;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.EnumType;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.TypeNames;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** What the attributes of a table take from a write: its declared columns, and the keys of the table and its indexes. */
public final class ColumnRules {
    private final Map<String, ColumnRule> rules = new HashMap<>();
    private final List<ColumnRule> required;
    private final String tableName;
    private final boolean isClosed;
    private final Declarations declarations;
    private final Set<String> kept = new HashSet<>();
    private final boolean isSqlTable;
    private final Set<String> quoted = new HashSet<>();
    private final Map<String, ColumnDescription> sources = new HashMap<>();

    private final Map<String, AttributeValue> keySpellings = new HashMap<>();

    private ColumnRules(TableDefinition table) {
        this.tableName = table.name();
        this.isSqlTable = TableTraits.isSqlTable(table);
        this.declarations = Declarations.of(table);
        this.isClosed = TableTraits.isClosed(table);
        table.columns().forEach(column -> rules.put(column.name(), rule(column, Role.PLAIN, table)));
        for (IndexDefinition index : table.indexes()) {
            index.key().attributes().forEach(attribute -> addKey(table, attribute, Role.INDEX_KEY));
        }
        for (VectorIndex index : table.vectorIndexes()) {
            index.searchSchema().forEach(attribute -> addKey(table, attribute, Role.INDEX_KEY));
            // The store refuses NULL in place of a vector, as it does in the key of an index.
            ColumnDefinition vector = table.column(index.attribute())
                    .orElse(new ColumnDefinition(index.attribute(), AttributeType.L, SqlType.LIST.sqlName()));
            rules.put(vector.name(), rule(vector, Role.INDEX_KEY, table));
        }
        table.key().attributes().forEach(attribute -> addKey(table, attribute, Role.PRIMARY_KEY));
        this.required = rules.values().stream()
                .filter(rule -> rule.isRequired() && !declarations.generated().containsKey(rule.name()))
                .toList();
    }

    public static ColumnRules of(TableDefinition table) {
        return new ColumnRules(table);
    }

    /**
     * The rules for rows of a query, whose JSON strings are values, and not JSON text.
     *
     * @param attributes the target of each column
     */
    public static ColumnRules ofCopies(
            TableDefinition table, List<String> attributes, List<ColumnDescription> columns) {
        ColumnRules copies = new ColumnRules(table);
        IntStream.range(0, attributes.size())
                .filter(place -> columns.get(place)
                        .isQuotedFor(copies.of(attributes.get(place)).type()))
                .mapToObj(attributes::get)
                .forEach(copies.quoted::add);
        IntStream.range(0, attributes.size())
                .forEach(place -> copies.sources.put(attributes.get(place), columns.get(place)));
        return copies;
    }

    /** The same for rows whose columns have the types of this table. */
    public static ColumnRules ofCopies(TableDefinition table) {
        ColumnRules copies = new ColumnRules(table);
        copies.rules.values().stream()
                .filter(rule -> rule.type() == SqlType.JSON)
                .map(ColumnRule::name)
                .forEach(copies.quoted::add);
        return copies;
    }

    /** Lets some attributes of a document table stay as their application has written them. */
    public ColumnRules keeping(Predicate<String> attributes) {
        if (!isSqlTable) {
            rules.keySet().stream().filter(attributes).forEach(kept::add);
        }
        return this;
    }

    /** Lets a timestamp in the primary key take the spelling of an example, so that a row meets the item that an application has written for its time. */
    public ColumnRules spelling(Map<String, AttributeValue> examples) {
        keySpellings.putAll(examples);
        return this;
    }

    private void addKey(TableDefinition table, KeyAttribute key, Role role) {
        ColumnDefinition column = table.columns().stream()
                .filter(declared -> declared.name().equals(key.name()))
                .findFirst()
                .orElseGet(() -> new ColumnDefinition(
                        key.name(), key.type(), SqlType.of(key.type()).sqlName()));
        rules.put(key.name(), rule(column, role, table));
    }

    private ColumnRule rule(ColumnDefinition column, Role role, TableDefinition table) {
        boolean isSql = TableTraits.isSqlTable(table);
        SqlType declared = TypeNames.ofColumn(column, isSql);
        SqlType written = TableTraits.writtenAs(declared, table);
        return new ColumnRule(
                column,
                written,
                role,
                isSql,
                declared == SqlType.TIMESTAMPTZ && written != declared ? keptLocalTimes(table) : null,
                declarations.types().get(column.name()) instanceof EnumType type ? type : null);
    }

    private static Warning keptLocalTimes(TableDefinition table) {
        String changes = table.columns().stream()
                .filter(column -> TypeNames.find(column.typeName()) == SqlType.TIMESTAMPTZ)
                .map(column -> RuleText.ofName(column.name()))
                .map(name -> "ALTER COLUMN " + name + " TYPE TIMESTAMPTZ USING " + name)
                .collect(Collectors.joining(", "));
        return new Warning(
                Warning.OTHER_TYPE,
                "table \"" + table.name()
                        + "\" is of release 0.3.0, so its TIMESTAMPTZ columns keep local times, whose moment depends on the reader's time zone;"
                        + " to make instants of them, run in the time zone of their writers: ALTER TABLE "
                        + RuleText.ofName(table.name()) + " " + changes);
    }

    /** What a column takes that is in no key. */
    public static ColumnRule ofPlain(ColumnDefinition column) {
        return new ColumnRule(column, TypeNames.ofColumn(column, false), Role.PLAIN, false, null, null);
    }

    /** The same in a SQL table. */
    public static ColumnRule ofDeclared(ColumnDefinition column) {
        return new ColumnRule(column, TypeNames.ofColumn(column, false), Role.PLAIN, true, null, null);
    }

    /** What a variable of a block takes. */
    public static ColumnRule ofVariable(ColumnDefinition declaration, @Nullable EnumType labels) {
        return new ColumnRule(declaration, TypeNames.ofColumn(declaration, true), Role.PLAIN, true, null, labels);
    }

    /** What an attribute takes. */
    public ColumnRule of(String attribute) {
        return rules.getOrDefault(attribute, ColumnRule.ANY);
    }

    /**
     * A row as the table stores it.
     *
     * @throws QueryException if a column does not take its value, or a closed table does not declare an attribute
     */
    public Item row(Item item, Arguments arguments) {
        Map<String, AttributeValue> changed = null;
        for (Map.Entry<String, AttributeValue> attribute : item.attributes().entrySet()) {
            ColumnRule rule = rules.get(attribute.getKey());
            if (rule == null && isClosed && !Hidden.isName(attribute.getKey())) {
                throw undeclared(attribute.getKey());
            }
            AttributeValue value = attribute.getValue();
            if (!kept.isEmpty() && kept.contains(attribute.getKey()) && rule.canHold(value)) {
                continue;
            }
            AttributeValue given =
                    !quoted.isEmpty() && quoted.contains(attribute.getKey()) ? JsonCoercion.TEXT.apply(value) : value;
            if (rule != null && !sources.isEmpty() && sources.containsKey(attribute.getKey())) {
                given = rule.ofColumn(given, sources.get(attribute.getKey()), arguments);
            }
            AttributeValue stored = rule == null ? value : rule.assign(given, arguments);
            if (rule != null
                    && !keySpellings.isEmpty()
                    && stored instanceof AttributeValue.StringValue time
                    && keySpellings.get(attribute.getKey()) instanceof AttributeValue.StringValue example
                    && !example.equals(rule.assign(example, arguments))) {
                stored = TimeForm.respelt(time, example, arguments);
            }
            if (stored != value) {
                changed = changed == null ? new HashMap<>(item.attributes()) : changed;
                if (stored == null) {
                    changed.remove(attribute.getKey());
                } else {
                    changed.put(attribute.getKey(), stored);
                }
            }
        }
        for (ColumnRule column : required) {
            if (item.get(column.name()) == null) {
                throw column.missing();
            }
        }
        return changed == null ? item : Item.of(changed);
    }

    private QueryException undeclared(String attribute) {
        return new QueryException(
                QueryErrorCode.UNKNOWN_COLUMN,
                "the table \"" + tableName + "\" is closed and has no column \"" + attribute
                        + "\"; declare it with ALTER TABLE .. ADD COLUMN, or allow undeclared attributes with ALTER TABLE .. SET (columns = 'open')");
    }
}
