package io.partita.planner.binder.definition.sketch;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.packed.PackedBytes;
import io.partita.planner.binder.expression.ColumnScope;
import io.partita.planner.binder.expression.ExpressionBinder;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.column.ColumnRule;
import io.partita.planner.catalog.column.ColumnRules;
import io.partita.planner.catalog.column.GeneratedValue;
import io.partita.planner.catalog.constraint.KeyPart;
import io.partita.planner.catalog.constraint.KeyParts;
import io.partita.planner.catalog.constraint.RowRules;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.constraint.TableRules;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.expression.Coercion;
import io.partita.planner.values.expression.EnumFunction;
import io.partita.planner.values.expression.FoldedCase;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.predicate.AttributePaths;
import io.partita.planner.values.type.DeclaredType;
import io.partita.planner.values.type.SqlType;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Binds the rules that the schema record of a table holds as text. */
public final class RulesBinder {
    /** The most bytes that a number or a time takes in a packed key. */
    private static final int FIXED_BYTES = 48;

    private final SqlCatalog catalog;
    private final ColumnScope scope;
    private final boolean isSqlTable;
    private final Set<String> key;

    private RulesBinder(SqlTable table, SqlCatalog catalog) {
        this.isSqlTable = table.isSqlTable();
        this.catalog = catalog;
        this.scope = new ColumnScope(table.name(), table.columns(), table::holdsInstants);
        this.key = Set.copyOf(table.primaryKey());
    }

    /**
     * Binds the rules of a table.
     *
     * @param rowIds draws the ids of rows without a primary key
     */
    public static RowRules bind(SqlTable table, SqlCatalog catalog, Supplier<AttributeValue> rowIds) {
        RulesBinder binder = new RulesBinder(table, catalog);
        TableRules rules = table.rules();
        Map<String, KeyPart> columns = new HashMap<>();
        table.columns().forEach(column -> columns.put(column.name(), binder.part(column)));
        Map<String, KeyParts> packed = new TreeMap<>();
        rules.packed().forEach((attribute, key) -> packed.put(attribute, binder.key(key.parts(), key.condition())));
        Map<String, KeyParts> uniques = new LinkedHashMap<>();
        Map<String, Scalar> checks = new TreeMap<>();
        Set<String> fullMatches = new HashSet<>();
        for (TableConstraint constraint : rules.constraints()) {
            if (constraint instanceof TableConstraint.Unique unique && unique.isEnforced()) {
                uniques.put(unique.name(), binder.key(unique));
            } else if (constraint instanceof TableConstraint.Check check && check.isEnforced()) {
                checks.put(check.name(), binder.condition(check.condition()));
            } else if (constraint instanceof TableConstraint.ForeignKey foreign
                    && foreign.isEnforced()
                    && foreign.matchesFull()) {
                fullMatches.add(foreign.name());
                checks.put(
                        foreign.name(),
                        binder.condition(allAre(foreign, "NULL") + " OR " + allAre(foreign, "NOT NULL")));
            }
        }
        rules.declarations().domainChecks().forEach((name, text) -> checks.put(name, binder.condition(text)));
        // A write of one element passes no rule of the column. The cast fails with its own error.
        table.columns().stream()
                .filter(column -> column.enumType() != null && column.type() == SqlType.LIST)
                .forEach(column -> checks.put(
                        column.name() + "[]",
                        EnumFunction.Kind.CAST.of(
                                new Scalar.Attribute(Path.of(column.name())), column.enumType(), SqlType.LIST)));
        Map<String, Scalar> generated = new TreeMap<>();
        rules.declarations()
                .generated()
                .forEach((column, text) -> generated.put(
                        column,
                        binder.generated(
                                text, ColumnRules.of(table.definition()).of(column))));
        return new RowRules(
                table.name(),
                new KeyParts(table.primaryKey().stream().map(columns::get).toList(), null),
                packed,
                uniques,
                checks,
                fullMatches,
                generated,
                columns,
                table.primaryKey().isEmpty() ? rowIds : null);
    }

    public static Scalar expression(String text, ColumnScope scope, SqlCatalog catalog) {
        return scope.binder(text, catalog).bind(RuleText.parse(text));
    }

    private Scalar condition(String text) {
        return scope.binder(text, catalog).condition(RuleText.parse(text));
    }

    private static String allAre(TableConstraint.ForeignKey foreign, String state) {
        return foreign.columns().stream()
                .map(column -> RuleText.ofName(column) + " IS " + state)
                .collect(Collectors.joining(" AND "));
    }

    private Scalar generated(String text, ColumnRule column) {
        ExpressionBinder binder = scope.binder(text, catalog);
        Scalar value = binder.types().asTextOfJson(binder.bind(RuleText.parse(text)), column.type());
        return new Scalar.Call(
                new GeneratedValue(
                        column,
                        isSqlTable
                                ? Set.of()
                                : AttributePaths.of(List.of(value)).attributes()),
                List.of(value));
    }

    private KeyParts key(TableConstraint.Unique unique) {
        KeyParts plain = key(unique.parts(), unique.condition());
        return new KeyParts(plain.parts(), plain.condition(), unique.nullsAreEqual());
    }

    private KeyParts key(List<String> parts, @Nullable String condition) {
        return new KeyParts(
                parts.stream()
                        .map(text -> scope.column(RuleText.column(text))
                                .map(this::part)
                                .orElseGet(() -> part(text)))
                        .toList(),
                condition == null ? null : condition(condition));
    }

    private KeyPart part(String text) {
        ExpressionBinder binder = scope.binder(text, catalog);
        Scalar value = binder.bind(RuleText.parse(text));
        SqlType type = binder.types().of(value);
        boolean isFixed = type.isTemporal() || type == SqlType.BOOLEAN || type.stored() == AttributeType.N;
        return new KeyPart(
                RuleText.bare(text), value, null, type, false, isFixed ? FIXED_BYTES : PackedBytes.LIMIT + 1);
    }

    private KeyPart part(Column column) {
        Scalar attribute = new Scalar.Attribute(Path.of(column.name()));
        DeclaredType declared = DeclaredType.of(column.declaredType());
        Scalar value = switch (column.type().general()) {
            case DATE, TIME, TIMESTAMP ->
                ScalarFunctions.TIME_ORDER.of(
                        attribute,
                        new Scalar.Constant(
                                AttributeValue.of(column.type().general().name())));
            case BOOLEAN -> Coercion.FLAG.of(attribute);
            default -> declared.name().equals(FoldedCase.TYPE) ? FoldedCase.of(attribute) : attribute;
        };
        boolean isFixed = (column.type() != SqlType.STRING && column.type() != SqlType.BINARY)
                || declared.name().equals("UUID");
        int bytes = isFixed
                ? FIXED_BYTES
                : declared.arguments().stream()
                        .findFirst()
                        .map(length -> 4 * Math.min(length, PackedBytes.LIMIT) + 3)
                        .orElse(PackedBytes.LIMIT + 1);
        return new KeyPart(
                RuleText.ofName(column.name()),
                value,
                column.name(),
                column.type(),
                column.isRequired() || key.contains(column.name()),
                bytes);
    }
}
