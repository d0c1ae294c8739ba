package io.partita.planner.catalog.table;

import io.partita.engine.api.capacity.Dimension;
import io.partita.engine.api.gate.GatedTables;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.table.ColumnDefault;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.table.PlacementOption;
import io.partita.engine.api.table.StreamView;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TimeToLive;
import io.partita.parser.syntax.ConstraintClause;
import io.partita.parser.syntax.TypeName;
import io.partita.planner.catalog.constraint.RowRules;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.constraint.TableRules;
import io.partita.planner.values.row.Hidden;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.type.DeclaredType;
import io.partita.planner.values.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A table as the statement that would create it. */
public final class DefinitionText {
    /** What the name of a tag begins with that keeps an option of the table. */
    private static final String OPTION_TAG = "partita:";

    private final TableDefinition table;

    private final TimeToLive timeToLive;
    private final int recoveryDays;
    private final SessionOptions.Dialect dialect;
    private final RuleSpelling spelling;
    private final boolean hasGate;
    private final TableRules rules;
    private final Map<String, Column> columns;

    /** In a dump, what follows AS IDENTITY; null in any other text. */
    private final @Nullable String identityOptions;

    private DefinitionText(
            TableDefinition table,
            TimeToLive timeToLive,
            int recoveryDays,
            SessionOptions.Dialect dialect,
            RuleSpelling spelling,
            boolean hasGate,
            @Nullable String identityOptions) {
        this.spelling = spelling;
        this.hasGate = hasGate;
        this.identityOptions = identityOptions;
        this.dialect = dialect;
        this.recoveryDays = recoveryDays;
        this.timeToLive = timeToLive;
        this.table = table;
        this.columns = TableColumns.of(table).stream().collect(Collectors.toMap(Column::name, column -> column));
        this.rules = KeptRules.of(table, unbound -> RowRules.NONE).stored();
    }

    /** A CREATE TABLE statement, and those for the indexes that it cannot declare, without a last semicolon. */
    public static String of(TableDefinition table, TimeToLive timeToLive, int recoveryDays) {
        return of(table, timeToLive, recoveryDays, SessionOptions.Dialect.SQL, RuleSpelling.AS_STORED, false);
    }

    /**
     * The same as a statement in a dialect needs it to mean this table.
     *
     * @param hasGate whether a new SQL table of the store keeps its constraints against every writer
     */
    public static String of(
            TableDefinition table,
            TimeToLive timeToLive,
            int recoveryDays,
            SessionOptions.Dialect dialect,
            RuleSpelling spelling,
            boolean hasGate) {
        return new DefinitionText(table, timeToLive, recoveryDays, dialect, spelling, hasGate, null).statement();
    }

    /** The text for a dump, which leaves nothing to a guess. Its statement lacks the constraints that follow the rows. */
    public static DefinitionText forDump(
            TableDefinition table,
            TimeToLive timeToLive,
            int recoveryDays,
            RuleSpelling spelling,
            boolean hasGate,
            String identityOptions) {
        return new DefinitionText(
                table, timeToLive, recoveryDays, SessionOptions.Dialect.SQL, spelling, hasGate, identityOptions);
    }

    private boolean isForDump() {
        return identityOptions != null;
    }

    /**
     * Adds to the shown text of a type what an array needs to be recreated.
     *
     * @param typesArrays whether an array without a mark would convert its elements
     */
    public static String exactType(DeclaredType type, String shown, boolean typesArrays) {
        if (type.element() == null || !(shown.endsWith("[]") || shown.equals(type.shown()))) {
            return shown;
        }
        String array = shown.endsWith("[]") ? shown : type.element().text() + "[]";
        return type.isTypedArray() == typesArrays
                ? array
                : (typesArrays ? RuleText.DOCUMENT_RULES_MARK : RuleText.POSTGRESQL_MARK) + array;
    }

    /** The value of the option {@code stream}. */
    public static String option(StreamView view) {
        return switch (view) {
            case KEYS_ONLY -> "keys";
            case NEW_IMAGE -> "new";
            case OLD_IMAGE -> "old";
            case NEW_AND_OLD_IMAGES -> "new_and_old";
        };
    }

    /** A name as a statement must have it: in double quotes unless it is plain and not reserved. */
    public static String name(String name) {
        return RuleText.ofName(name);
    }

    /** A name that was created in quotes keeps them, so that the statement recreates the same name. */
    static String name(String name, NameCase nameCase) {
        return nameCase == NameCase.SENSITIVE ? quoted(name) : name(name);
    }

    private static String quoted(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }

    private String spelt(String name) {
        // Without quotes, a constraint or index would collide with one whose name has another case.
        boolean hasTwin = Stream.concat(
                        rules.constraints().stream().map(TableConstraint::name),
                        table.indexes().stream().map(IndexDefinition::name))
                .anyMatch(other -> other.equalsIgnoreCase(name) && !other.equals(name));
        return hasTwin ? quoted(name) : RuleText.ofName(name, dialect);
    }

    private String statement() {
        return String.join(";\n", statements());
    }

    /** CREATE TABLE, and then the statements for what it cannot declare. Those of a materialized view follow the statement of its query. */
    public List<String> statements() {
        List<String> parts = TableTraits.isSqlTable(table) ? sqlColumns() : documentColumns();
        rules.constraints().stream()
                .filter(constraint -> !(constraint instanceof TableConstraint.Unique unique && unique.isIndex()))
                .filter(constraint -> !followsRows(constraint))
                .map(this::constraint)
                .forEach(parts::add);
        List<String> following = new ArrayList<>();
        boolean isMaterialized = TableTraits.isMaterialized(table);
        for (IndexDefinition index : TableKeys.declaredIndexes(table)) {
            TableConstraint.Unique unique =
                    TableKeys.uniqueOf(index, rules.constraints()).orElse(null);
            if (unique != null || Ordering.isKeyIndex(index)) {
                if (unique == null || !followsRows(unique)) {
                    indexStatement(index, unique).ifPresent(following::add);
                }
            } else {
                boolean isSql = index.key().attributes().stream().anyMatch(attribute -> Hidden.isName(attribute.name()))
                        || !index.key().nullable().isEmpty()
                        || !included(index.name()).isEmpty()
                        || (TableTraits.isSqlTable(table)
                                && index.isGlobal()
                                && rules.declarations().notes().orders().containsKey(index.name()))
                        || table.index(index.name() + TableKeys.SIBLING).isPresent();
                if (isMaterialized || TableKeys.condition(index.key(), rules.packed()) != null) {
                    following.add("CREATE INDEX " + spelt(index.name()) + " ON " + spelt(table.name()) + body(index));
                } else {
                    parts.add(isSql ? "INDEX " + spelt(index.name()) + body(index) : index(index));
                }
            }
        }
        if (!isForDump()) {
            following.addAll(vectorIndexes());
        }
        if (!TableTraits.checksForeignKeys(table)) {
            following.add("ALTER TABLE " + spelt(table.name()) + " DISABLE TRIGGER ALL");
        }
        String name =
                (isForDump() ? NameCase.of(table) : NameCase.parse(table.tags().get(NameCase.TAG)))
                                == NameCase.SENSITIVE
                        ? quoted(table.name())
                        : spelt(table.name());
        if (!isMaterialized) {
            following.add(
                    0, "CREATE TABLE " + name + " (\n    " + String.join(",\n    ", parts) + "\n)" + with(options()));
        } else if (!options().isEmpty()) {
            following.add(0, "ALTER MATERIALIZED VIEW " + name + " SET (" + String.join(", ", options()) + ")");
        }
        return following;
    }

    /** A dump creates these after the rows, because a row may be older than an index and not fit it. */
    public List<String> vectorIndexes() {
        return table.vectorIndexes().stream()
                .map(index -> new VectorIndexText(table, index, this::spelt).statement(spelt(table.name())))
                .toList();
    }

    /** A dump adds a constraint after the rows if they could break it. */
    private boolean followsRows(TableConstraint constraint) {
        return isForDump()
                && !(constraint instanceof TableConstraint.Unique && constraint.id() == TableConstraint.NO_GUARDS);
    }

    /** The statements for the unique constraints and indexes that {@link #statements} leaves out of a dump. */
    public List<String> lateUniques() {
        List<String> statements = new ArrayList<>();
        for (TableConstraint.Unique unique : rules.all(TableConstraint.Unique.class)) {
            if (followsRows(unique)) {
                if (!unique.isIndex()) {
                    statements.add("ALTER TABLE " + spelt(table.name()) + " ADD " + constraint(unique));
                }
                table.index(TableKeys.indexName(unique.name()))
                        .flatMap(index -> indexStatement(index, unique))
                        .ifPresent(statements::add);
            }
        }
        return statements;
    }

    /** Creates a unique index. An index that comes with a constraint or the key only gets its options. */
    private Optional<String> indexStatement(IndexDefinition index, TableConstraint.@Nullable Unique unique) {
        if (unique != null && unique.isIndex()) {
            return Optional.of(
                    "CREATE UNIQUE INDEX " + spelt(unique.name()) + " ON " + spelt(table.name()) + body(index));
        }
        return options(index).isEmpty()
                ? Optional.empty()
                : Optional.of("ALTER TABLE " + spelt(table.name()) + " ALTER INDEX " + spelt(index.name()) + " SET ("
                        + String.join(", ", options(index)) + ")");
    }

    private List<String> sqlColumns() {
        List<String> parts = new ArrayList<>();
        table.columns().forEach(column -> parts.add(spelt(column.name()) + " " + type(column)));
        List<String> key = TableKeys.primaryKey(table, rules);
        if (!key.isEmpty()) {
            parts.add((table.tags().containsKey(TableTraits.KEY_NAME_TAG)
                            ? "CONSTRAINT " + spelt(TableKeys.keyName(table)) + " "
                            : "")
                    + "PRIMARY KEY " + names(key));
        }
        return parts;
    }

    private String names(List<String> columns) {
        return columns.stream().map(this::spelt).collect(Collectors.joining(", ", "(", ")"));
    }

    /** The clause that declares a constraint. */
    public String constraint(TableConstraint constraint) {
        String rule;
        if (constraint instanceof TableConstraint.ForeignKey key) {
            rule = "FOREIGN KEY " + names(key.columns()) + " REFERENCES " + spelt(key.parent()) + " "
                    + names(key.referenced()) + (key.matchesFull() ? " MATCH FULL" : "")
                    + action("DELETE", key.onDelete()) + action("UPDATE", key.onUpdate())
                    + (key.isDeferrable() ? " " + key.timing().words() : "");
        } else {
            rule = constraint instanceof TableConstraint.Unique unique
                    ? "UNIQUE" + nulls(unique) + " (" + String.join(", ", unique.parts()) + ")"
                            + included(TableKeys.indexName(unique.name()))
                    : "CHECK (" + spelling.ofRow().apply(((TableConstraint.Check) constraint).condition()) + ")";
        }
        return "CONSTRAINT " + spelt(constraint.name()) + " " + rule + (constraint.isEnforced() ? "" : " NOT ENFORCED");
    }

    private static String nulls(TableConstraint.Unique unique) {
        return unique.nullsAreEqual() ? " NULLS NOT DISTINCT" : "";
    }

    private static String action(String event, ConstraintClause.Action action) {
        return action == ConstraintClause.Action.NO_ACTION ? "" : " ON " + event + " " + action.words();
    }

    /** An index by its columns and expressions. */
    private String body(IndexDefinition index) {
        String condition = TableKeys.condition(index.key(), rules.packed());
        return " "
                + rules.declarations()
                        .notes()
                        .partList(
                                index.name(),
                                TableKeys.parts(index.key().attributes(), rules.packed()).stream()
                                        .map(part -> RuleText.column(part) == null
                                                ? "(" + spelling.ofRow().apply(part) + ")"
                                                : part)
                                        .toList())
                + (index.projection().equals(IndexProjection.ALL)
                        ? included(index.name())
                        : " PROJECTION " + projection(index.projection()))
                + TableKeys.uniqueOf(index, rules.constraints())
                        .map(DefinitionText::nulls)
                        .orElse("")
                + with(options(index))
                + (condition == null ? "" : " WHERE " + spelling.ofRow().apply(condition));
    }

    private String included(String index) {
        List<String> columns = rules.declarations().notes().included().get(index);
        return columns == null ? "" : " INCLUDE " + names(columns);
    }

    private List<String> documentColumns() {
        List<String> parts = new ArrayList<>();
        table.key().attributes().forEach(key -> parts.add(key(key, table.key())));
        table.columns().stream()
                .filter(column -> !table.key().contains(column.name()))
                .forEach(column -> parts.add(spelt(column.name()) + " " + type(column)));
        return parts;
    }

    private List<String> options() {
        Map<String, String> options = new TreeMap<>();
        table.tags().forEach((tag, value) -> {
            if (tag.startsWith(OPTION_TAG)) {
                options.put(name(tag.substring(OPTION_TAG.length())), value);
            }
        });
        if (isForDump() && TableKeys.primaryKey(table, rules).isEmpty()) {
            options.put(TableTraits.KEY_OPTION, TableTraits.NO_KEY);
        }
        if (TableTraits.isClosed(table)) {
            options.put("columns", TableTraits.CLOSED);
        } else if (TableTraits.isSqlTable(table)) {
            options.put("columns", TableTraits.OPEN);
        }
        // A dump leaves out the default of a SQL table, so that it also loads at Amazon.
        if (GatedTables.isStrict(table) && !(isForDump() && TableTraits.isSqlTable(table))) {
            options.put("constraints", GatedTables.ALWAYS);
        } else if (!GatedTables.isStrict(table) && hasGate && TableTraits.isSqlTable(table)) {
            options.put("constraints", "sql");
        }
        if (TableTraits.hasOnlySqlWriters(table.tags())) {
            options.put(TableTraits.WRITERS_OPTION, TableTraits.SQL);
        }
        if (!TableTraits.indexesUniques(table.tags())) {
            options.put(TableTraits.UNIQUE_INDEXES_OPTION, "false");
        }
        if (PlacementOption.of(table) != PlacementOption.AUTO) {
            options.put(PlacementOption.NAME, PlacementOption.of(table).text());
        }
        if (table.tags().containsKey(Ordering.DECLINED_TAG)) {
            options.put(Ordering.OPTION, "false");
        } else if (Ordering.hasOrderedKey(table) && !(table.key().ordered() && TableTraits.isSqlTable(table))) {
            options.put(Ordering.OPTION, "true");
        }
        StreamView view = table.settings().stream().view();
        if (view != null) {
            options.put("stream", option(view));
        }
        if (timeToLive.attribute() != null) {
            options.put("ttl", timeToLive.attribute());
        }
        if (recoveryDays > 0) {
            options.put("pitr", Integer.toString(recoveryDays));
        }
        if (TableTraits.isMaterialized(table)) {
            options.keySet().removeAll(TableTraits.OPTIONS_OF_ROWS);
        }
        return Stream.concat(
                        options.entrySet().stream()
                                .map(option -> option.getKey() + " = '"
                                        + option.getValue().replace("'", "''") + "'"),
                        CapacityText.options(table.settings(), Dimension.TABLE).stream())
                .toList();
    }

    private List<String> options(IndexDefinition index) {
        List<String> options = new ArrayList<>();
        boolean isOrdered = Ordering.isOrdered(index.key());
        if (isOrdered != Ordering.isDefaultOfIndexes(table) && !Ordering.isKeyIndex(index)) {
            options.add(Ordering.OPTION + " = '" + isOrdered + "'");
        }
        options.addAll(CapacityText.options(table.settings(), index.name()));
        return options;
    }

    private static String with(List<String> options) {
        return options.isEmpty() ? "" : " WITH (" + String.join(", ", options) + ")";
    }

    /** The clause that declares an index of a document table. */
    public String index(IndexDefinition index) {
        return index(index, options(index));
    }

    /** The same for a global index that is added although some items do not fit its key. */
    public String unvalidatedIndex(IndexDefinition index) {
        List<String> options = new ArrayList<>(options(index));
        options.add("validate = false");
        return index(index, options);
    }

    private String index(IndexDefinition index, List<String> options) {
        List<String> columns = new ArrayList<>();
        for (KeyAttribute attribute : index.key().attributes()) {
            boolean isImplied =
                    !index.isGlobal() && attribute.equals(index.key().partition());
            if (!isImplied) {
                columns.add(
                        isDeclared(attribute.name())
                                ? spelt(attribute.name()) + role(attribute, index.key())
                                : key(attribute, index.key()));
            }
        }
        return (index.isGlobal() ? "GLOBAL INDEX " : "LOCAL INDEX ") + spelt(index.name()) + " ("
                + String.join(", ", columns) + ") PROJECTION " + projection(index.projection())
                + (index.isGlobal() ? with(options) : "");
    }

    private String projection(IndexProjection projection) {
        return switch (projection.kind()) {
            case ALL -> "ALL";
            case KEYS_ONLY -> "KEYS";
            case INCLUDE ->
                projection.included().stream()
                        .sorted()
                        .map(this::spelt)
                        .collect(Collectors.joining(", ", "INCLUDE (", ")"));
        };
    }

    private String key(KeyAttribute attribute, KeySchema schema) {
        Optional<ColumnDefinition> declared = table.columns().stream()
                .filter(column -> column.name().equals(attribute.name()))
                .findFirst();
        // A key has a value anyway.
        String type = declared.map(column -> table.key().contains(column.name())
                        ? typeText(columns.get(column.name())) + byDefault(column)
                        : type(column))
                .orElse(SqlType.of(attribute.type()).sqlName());
        return spelt(attribute.name()) + " " + type + role(attribute, schema);
    }

    private String type(ColumnDefinition column) {
        DeclaredType declared = DeclaredType.of(column);
        Column known = columns.get(column.name());
        boolean typesArrays = TableTraits.isSqlTable(table) || dialect.has(Meaning.TYPED_ARRAYS);
        // Without its element, an array of a document table shows as the LIST that it is.
        return (isForDump() || typesArrays || declared.isTypedArray()
                        ? exactType(declared, typeText(known), typesArrays)
                        : typeText(known))
                + (known.generated() == null
                        ? ""
                        : " GENERATED ALWAYS AS (" + spelling.ofRow().apply(known.generated()) + ") STORED")
                + (declared.isRequired() ? " NOT NULL" : "")
                + byDefault(column)
                + (rules.stamped().contains(column.name()) ? " ON UPDATE CURRENT_TIMESTAMP" : "");
    }

    private String typeText(Column column) {
        if (column.byDefault() instanceof ColumnDefault.Identity && table.tags().containsKey(TableTraits.SERIAL_TAG)) {
            return switch (column.declaredType()) {
                case "SMALLINT" -> "SMALLSERIAL";
                case "INTEGER" -> "SERIAL";
                case "BIGINT" -> "BIGSERIAL";
                default -> column.typeText();
            };
        }
        String alias = rules.declarations().notes().aliases().get(column.name());
        return alias == null ? column.typeText() : alias + (column.type() == SqlType.LIST ? "[]" : "");
    }

    /** A literal keeps the enum or domain that it depends on. */
    private String withItsType(String byDefault, ColumnDefinition column) {
        String type = rules.declarations().notes().defaultTypes().get(column.name());
        return type != null && byDefault.matches("'([^']|'')*+'") && column.type() == AttributeType.S
                ? "CAST(" + byDefault + " AS " + TypeName.quoted(type) + ")"
                : byDefault;
    }

    private String byDefault(ColumnDefinition column) {
        ColumnDefault byDefault = column.byDefault() instanceof ColumnDefault.Value value
                ? new ColumnDefault.Value(withItsType(spelling.ofDefault().apply(value.expression()), column))
                : column.byDefault();
        return byDefault == null
                ? ""
                : byDefault instanceof ColumnDefault.Identity
                                && table.tags().containsKey(TableTraits.AUTO_INCREMENT_TAG)
                        ? " AUTO_INCREMENT"
                        : " " + byDefault.clause()
                                + (isForDump() && byDefault instanceof ColumnDefault.Identity ? identityOptions : "");
    }

    private boolean isDeclared(String attribute) {
        return table.key().contains(attribute)
                || table.columns().stream().anyMatch(column -> column.name().equals(attribute));
    }

    private static String role(KeyAttribute attribute, KeySchema schema) {
        return schema.partitions().contains(attribute) ? " PARTITION KEY" : " SORT KEY";
    }
}
