package io.partita.planner.binder.expression;

import com.google.common.base.Suppliers;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.syntax.Expression;
import io.partita.planner.binder.bound.BoundRelation;
import io.partita.planner.binder.scope.Scope;
import io.partita.planner.catalog.sample.SampledOffsets;
import io.partita.planner.catalog.sample.SampledTimes;
import io.partita.planner.catalog.sample.UsualValue;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.expression.Coercion;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.SourceName;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.expression.StoredValue;
import io.partita.planner.values.expression.UntypedText;
import io.partita.planner.values.implicit.DocumentOrder;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts the values of document tables, which an application may have stored with any type, where they are compared or computed with. The rules
 * of a table get no such conversions, because its stored keys and generated values have to match them. Nor do the attributes that an index holds.
 */
final class StoredOperands {
    private final ExpressionBinder expressions;
    private final ScalarTypes types;
    private final @Nullable Scope scope;

    StoredOperands(ExpressionBinder expressions, @Nullable Scope scope) {
        this.expressions = expressions;
        this.types = new ScalarTypes(scope);
        this.scope = scope;
    }

    UndeclaredTimes times() {
        return new UndeclaredTimes(expressions, this);
    }

    boolean hasScope() {
        return scope != null;
    }

    /** Whether the values of a scalar may differ in type from item to item. */
    boolean mayVary(Scalar given) {
        Scalar value = SourceName.strip(given);
        if (isStoredParameter(value)) {
            return true;
        } else if (!isConvertible(value) || ScalarTypes.certain(value) != SqlType.ANY) {
            return false;
        }
        SqlType type = types.of(value);
        return type == SqlType.ANY || (isPlain(type) && value.has(part -> documentTable(part) != null));
    }

    boolean isStoredParameter(Scalar value) {
        return value instanceof Scalar.Argument
                && expressions.binding().parameters().stored().contains(value);
    }

    /** The operands that are read from rows. Among constants, the fields of a block's records take their place. */
    List<Scalar> variable(List<Scalar> operands) {
        List<Scalar> ofRows =
                operands.stream().filter(each -> !each.isConstant()).toList();
        return ofRows.isEmpty()
                ? operands.stream().filter(this::isStoredParameter).toList()
                : ofRows;
    }

    /** Whether a scalar is read from documents, and no index depends on its form. */
    boolean isConvertible(Scalar value) {
        return isStored(value) && !Spread.isSpread(value) && !value.has(this::isIndexed);
    }

    /** Whether a scalar is read from documents, be it a key or not. */
    boolean isStored(Scalar value) {
        return readsItems(value)
                && (!types.areOfSqlTables(List.of(value)) || isCopied(value))
                && !types.holdsJson(value);
    }

    /** Whether a scalar is an attribute of a SQL table that takes any type, as one does that was copied from documents. */
    private boolean isCopied(Scalar value) {
        return (value instanceof Scalar.Attribute || value instanceof Scalar.Column)
                && types.of(value) == SqlType.ANY
                && takesAnyType(scope().table(value), types.attribute(value));
    }

    private boolean takesAnyType(@Nullable String name, @Nullable String attribute) {
        SqlTable table = name == null ? null : expressions.binding().catalog().table(name);
        return table != null && (table.isMaterialized() || (attribute != null && !table.isIndexed(attribute)));
    }

    boolean readsItems(Scalar value) {
        return scope != null && !(scope instanceof ColumnScope) && !value.isConstant();
    }

    boolean mayVary(ColumnDescription column) {
        SqlTable table = documentTable(column.table());
        return (!column.isOfSqlTables() || takesAnyType(column.table(), column.attribute()))
                && ((table == null || column.attribute() == null)
                        ? column.certainType() == SqlType.ANY
                        : (column.certainType() == SqlType.ANY || isPlain(column.certainType()))
                                && !table.isIndexed(column.attribute()));
    }

    private static boolean isPlain(SqlType type) {
        return type == SqlType.STRING || type == SqlType.BOOLEAN || type.stored() == AttributeType.N;
    }

    private boolean isIndexed(Scalar part) {
        SqlTable table = documentTable(part);
        Scope.NestedPath nested = table == null ? null : scope().nestedPath(part);
        String attribute =
                nested == null ? types.attribute(part) : nested.path().attribute();
        return table != null && attribute != null && table.isIndexed(attribute);
    }

    private Scope scope() {
        return Objects.requireNonNull(scope);
    }

    @Nullable
    SqlTable documentTable(Scalar part) {
        SqlTable table = tableOf(part);
        return table == null || table.isSqlTable() ? null : table;
    }

    private @Nullable SqlTable tableOf(Scalar part) {
        if (!(part instanceof Scalar.Attribute || part instanceof Scalar.Column)) {
            return null;
        }
        Scope.NestedPath nested = scope().nestedPath(part);
        String name = nested == null ? scope().table(part) : nested.table();
        return name == null ? null : expressions.binding().catalog().table(name);
    }

    private @Nullable SqlTable documentTable(@Nullable String name) {
        SqlTable table = name == null ? null : expressions.binding().catalog().table(name);
        return table == null || table.isSqlTable() ? null : table;
    }

    /**
     * Completes the operands of a comparison, of BETWEEN or of IN.
     *
     * @param given the operands as they were bound
     * @param compared the same after the conversions that their declared types ask for
     * @param asksOrder whether the operator asks which value is less
     */
    List<Scalar> compared(List<Expression> written, List<Scalar> given, List<Scalar> compared, boolean asksOrder) {
        List<Scalar> variable = variable(given);
        List<Scalar> converted = new ArrayList<>(compared);
        if (given.size() == 2 && isList(given.get(1))) {
            // The elements of a stored list take the type of what is sought among them.
            converted.set(0, UntypedText.converting(UntypedText.strip(compared.get(0))));
            return converted;
        } else if (variable.size() == 1) {
            int subject = given.indexOf(variable.get(0));
            Scalar value = given.get(subject);
            boolean varies = mayVary(value, compared.get(subject));
            for (int place = 0; place < given.size() && (subject == 0 || given.size() == 2); place++) {
                if (place != subject
                        && varies
                        && asksOrder
                        && mayBeNumber(written.get(place), given.get(place))
                        && usual(value) == UsualValue.NUMBER) {
                    converted.set(place, UntypedText.converting(StoredValue.NUMBER_IF_FIT.of(given.get(place))));
                } else if (place != subject && varies) {
                    converted.set(
                            place,
                            constant(written.get(place), given.get(place), compared.get(place), types.of(value)));
                } else if (place != subject && isKey(value)) {
                    converted.set(place, besideKey(value, written.get(place), given.get(place), compared.get(place)));
                }
            }
            return converted;
        }
        List<SqlType> declared = given.stream().map(types::of).toList();
        if (statesKey(given) || declared.stream().anyMatch(type -> type != SqlType.ANY && !isPlain(type))) {
            return converted;
        }
        StoredValue reading = reading(declared.stream());
        for (int place = 0; place < given.size() && given.stream().noneMatch(Spread::isSpread); place++) {
            if (!mayVary(given.get(place), compared.get(place))) {
                continue;
            }
            if (reading != StoredValue.TEXT) {
                converted.set(place, reading.of(given.get(place)));
            } else if (asksOrder && variable.stream().anyMatch(each -> usual(each) == UsualValue.NUMBER)) {
                converted.set(place, UntypedText.of(StoredValue.NUMBER_IF_FIT.of(given.get(place))));
            } else if (asksOrder) {
                converted.set(
                        place,
                        declared.contains(SqlType.ANY) ? UntypedText.of(compared.get(place)) : compared.get(place));
            } else if (variable.size() == given.size()) {
                converted.set(place, reading.of(compared.get(place)));
            }
        }
        return converted;
    }

    /** Whether a scalar is an attribute of documents in which the sample has a time such as {@code 2024/3/1}. */
    boolean hasUnsortedTimes(Scalar value) {
        String attribute = readsItems(value) ? types.attribute(value) : null;
        SqlTable table = attribute == null ? null : documentTable(value);
        return table != null && expressions.binding().catalog().offsets(table).areUnsorted(attribute);
    }

    /** What the sample shows for an attribute or a member that has no declared type. */
    UsualValue usual(Scalar given) {
        Scalar value = SourceName.strip(given);
        if (value instanceof Scalar.Call call && types.of(call) == SqlType.ANY) {
            if (call.function() == DocumentOrder.VALUE) {
                // The greatest or least of some values that were ordered as times.
                return UsualValue.UNSEEN;
            } else if (call.function() == ScalarFunctions.COALESCE || call.function() == ScalarFunctions.CASE) {
                return CommonType.resultPlaces(call.function(), call.operands().size()).stream()
                        .map(place -> usual(call.operands().get(place)))
                        .min(Comparator.naturalOrder())
                        .orElse(UsualValue.OTHER);
            }
        }
        boolean isOpen =
                expressions.binding().options().dialect().isSql() && types.of(value) == SqlType.ANY && mayVary(value);
        SqlTable table = isOpen ? tableOf(value) : null;
        if (table == null) {
            return isOpen && value instanceof Scalar.Column ? UsualValue.UNSEEN : UsualValue.OTHER;
        }
        Path path = pathOf(value);
        return path == null ? UsualValue.OTHER : usual(table, path);
    }

    private @Nullable Path pathOf(Scalar value) {
        Scope.NestedPath nested = scope().nestedPath(value);
        String attribute = types.attribute(value);
        return nested != null ? nested.path() : attribute == null ? null : Path.of(attribute);
    }

    /** Takes a sample when it is first asked. It has no times for a value that is no attribute or member of documents. */
    Supplier<SampledTimes> sampledTimes(Scalar value) {
        SqlTable table = scope == null ? null : documentTable(value);
        Path path = table == null ? null : pathOf(value);
        SampledOffsets sample =
                path == null ? null : expressions.binding().catalog().offsets(table);
        return Suppliers.memoize(() -> sample == null ? new SampledTimes(false, false, false) : sample.timesAt(path));
    }

    private UsualValue usual(SqlTable table, Path path) {
        expressions.binding().names().follow(table);
        return expressions.binding().catalog().offsets(table).usualAt(path);
    }

    /** The same for the column of a subquery. */
    UsualValue usual(ColumnDescription column) {
        SqlTable table = documentTable(column.table());
        if (column.certainType() != SqlType.ANY || !mayVary(column)) {
            return UsualValue.OTHER;
        }
        return table == null || column.attribute() == null
                ? UsualValue.UNSEEN
                : usual(table, Path.of(column.attribute()));
    }

    /** Whether a constant is text that spells a number, or a parameter. */
    private boolean mayBeNumber(Expression written, Scalar constant) {
        return !Spread.isSpread(constant)
                && (written instanceof Expression.Parameter
                        || (written instanceof Expression.StringLiteral
                                && expressions
                                        .binding()
                                        .literals()
                                        .passes(constant, text -> StoredValue.read(text, AttributeType.N) != null)));
    }

    private boolean isList(Scalar candidates) {
        Scalar list = Coercion.ELEMENTS.strip(candidates);
        return Spread.isSpread(candidates) && isConvertible(list) && ScalarTypes.certain(list) != SqlType.STRING;
    }

    /** The operands of GREATEST or LEAST. Beside a number, they are all numbers. */
    List<Scalar> amongNumbers(List<Scalar> operands) {
        boolean hasNumber = operands.stream()
                .anyMatch(
                        each -> (each.isConstant() ? type(each) : types.of(each).stored()) == AttributeType.N
                                || usual(each) == UsualValue.NUMBER);
        return operands.stream()
                .map(each -> hasNumber && mayVary(each) ? StoredValue.REQUIRED_NUMBER.of(types.named(each)) : each)
                .toList();
    }

    /** Text that is read as a number or a boolean stays text where it does not fit. */
    private boolean mayVary(Scalar given, Scalar compared) {
        return mayVary(given)
                || (compared instanceof Scalar.Call call
                        && call.function() instanceof Coercion
                        && types.of(given) == SqlType.STRING
                        && (isConvertible(given) || isKey(given)));
    }

    /** Whether a scalar is an indexed column of a document table. It has its declared type in every item of the index. */
    private boolean isKey(Scalar value) {
        return readsItems(value) && isIndexed(value) && isPlain(types.of(value));
    }

    /** A constant beside such a column gets its type, so that the index can serve the condition. A key of the table refuses another type. */
    private Scalar besideKey(Scalar key, Expression written, Scalar given, Scalar compared) {
        boolean isOpen = written instanceof Expression.StringLiteral || written instanceof Expression.Parameter;
        if (expressions.keyType(key) != null || Spread.isSpread(compared)) {
            return compared;
        } else if (types.of(key) == SqlType.STRING) {
            return written instanceof Expression.Parameter
                    ? StoredValue.TEXT.of(SourceName.strip(Coercion.TEXT.strip(compared)))
                    : compared;
        }
        StoredValue required = required(types.of(key));
        return isOpen || (types.of(key) != SqlType.BOOLEAN && type(given) == AttributeType.BOOL)
                ? required.of(compared)
                : compared;
    }

    private static StoredValue required(SqlType type) {
        return type == SqlType.BOOLEAN ? StoredValue.REQUIRED_BOOLEAN : StoredValue.REQUIRED_NUMBER;
    }

    private @Nullable AttributeType type(Scalar constant) {
        AttributeType lifted = expressions.binding().literals().type(constant);
        return lifted == null ? types.of(constant).stored() : lifted;
    }

    /** Whether a comparison stands in a view, and says how a key is made of the other attributes of its item. */
    private boolean statesKey(List<Scalar> operands) {
        return !expressions.binding().views().isEmpty()
                && operands.stream().anyMatch(each -> each instanceof Scalar.Attribute && isKey(each));
    }

    /** The conversion that brings values of some declared types to one. */
    private static StoredValue reading(Stream<SqlType> declared) {
        List<AttributeType> stored = declared.map(SqlType::stored).toList();
        return stored.contains(AttributeType.N)
                ? StoredValue.NUMBER
                : stored.contains(AttributeType.BOOL) ? StoredValue.BOOLEAN : StoredValue.TEXT;
    }

    /** @param subject the declared type of the value beside the constant */
    private Scalar constant(Expression written, Scalar given, Scalar compared, SqlType subject) {
        StoredValue needed = reading(Stream.of(subject));
        boolean isText = written instanceof Expression.StringLiteral;
        if (isText || written instanceof Expression.Parameter) {
            if (needed != StoredValue.TEXT) {
                return UntypedText.converting(
                        Spread.isSpread(compared) ? compared : required(subject).of(compared));
            }
            Scalar plain = SourceName.strip(Coercion.TEXT.strip(UntypedText.strip(compared)));
            if (!isText
                    || (subject == SqlType.ANY
                            && expressions.binding().literals().passes(given, UntypedText::isTruthWord))) {
                return UntypedText.converting(plain);
            }
            return plain instanceof Scalar.Constant literal && !UntypedText.isAmbiguous(literal.value())
                    ? plain
                    : UntypedText.of(plain);
        }
        AttributeType stored = type(given);
        if (stored == AttributeType.N || stored == AttributeType.BOOL) {
            return UntypedText.converting(compared);
        }
        // Computed text is read as a literal is.
        return subject == SqlType.ANY
                        && (stored == AttributeType.S || types.of(given) == SqlType.ANY)
                        && given instanceof Scalar.Call
                        && given == compared
                ? UntypedText.converting(compared)
                : compared;
    }

    /** The conversions of a value and of the column of a subquery that it is compared with. Null stands for none. */
    record WithColumn(
            @Nullable StoredValue ofValue, @Nullable StoredValue ofColumn) {}

    WithColumn compared(Scalar value, ColumnDescription column, boolean asksOrder) {
        SqlType own = types.of(value);
        SqlType other = column.certainType();
        StoredValue reading = reading(Stream.of(own, other));
        if (scope == null
                || Stream.of(own, other).anyMatch(type -> type != SqlType.ANY && !isPlain(type))
                || (reading == StoredValue.TEXT && (asksOrder || (value.isConstant() && own == SqlType.ANY)))) {
            return new WithColumn(null, null);
        }
        boolean isText = reading != StoredValue.TEXT && own == SqlType.STRING && !types.areOfSqlTables(List.of(value));
        boolean hasText = reading != StoredValue.TEXT && other == SqlType.STRING && !column.isOfSqlTables();
        return new WithColumn(isText || mayVary(value) ? reading : null, hasText || mayVary(column) ? reading : null);
    }

    /** What a value that is declared as a number, a boolean or text is sorted and grouped by. */
    Scalar asDeclared(Scalar value) {
        SqlType declared = types.of(value);
        return isPlain(declared) && mayVary(value) ? asDeclared(value, declared) : value;
    }

    /** Has the statement checked for a key that differs from another only in its type, if no declaration converts it. */
    void noteGrouped(Scalar value) {
        if (mayVary(value) && !isPlain(types.of(value))) {
            expressions.binding().names().groupUndeclared();
        }
    }

    /** As {@link #asDeclared(Scalar)} and {@link #noteGrouped}, for the columns of a query whose rows a set operation compares. */
    BoundRelation asDeclared(BoundRelation.Query query) {
        List<@Nullable UnaryOperator<Scalar>> forms =
                new ArrayList<>(Collections.nCopies(query.relation().width(), null));
        for (int i = 0; i < query.columns().size(); i++) {
            ColumnDescription column = query.columns().get(i);
            if (isPlain(column.certainType()) && mayVary(column)) {
                forms.set(i, value -> asDeclared(value, column.certainType()));
            } else if (mayVary(column)) {
                expressions.binding().names().groupUndeclared();
            }
        }
        return TimeComparison.outputs(query.relation(), forms);
    }

    private static Scalar asDeclared(Scalar value, SqlType declared) {
        return (declared == SqlType.STRING
                        ? StoredValue.TEXT
                        : declared == SqlType.BOOLEAN ? StoredValue.BOOLEAN_IF_FIT : StoredValue.NUMBER_IF_FIT)
                .of(StoredValue.stripForm(value));
    }

    /** The operand of LIKE as text. */
    Scalar searched(Scalar value) {
        AttributeType declared = types.of(value).stored();
        boolean isNoText = declared != null
                && declared != AttributeType.S
                && declared != AttributeType.B
                && readsItems(value)
                && !types.holdsJson(value);
        return isNoText || mayVary(value) ? StoredValue.SEARCHED.of(value) : value;
    }

    /** The condition that a value which may vary is true. */
    Scalar isTrue(Scalar value) {
        return ScalarFunctions.EQUAL.of(value, UntypedText.converting(new Scalar.Constant(AttributeValue.of(true))));
    }
}
