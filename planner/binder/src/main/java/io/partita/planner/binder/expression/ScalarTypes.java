package io.partita.planner.binder.expression;

import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.parser.syntax.Expression.PathExpression;
import io.partita.planner.binder.scope.Scope;
import io.partita.planner.binder.syntax.ColumnLabels;
import io.partita.planner.values.dialect.DialectOperand;
import io.partita.planner.values.dialect.TypedInput;
import io.partita.planner.values.expression.CodedText;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.SourceName;
import io.partita.planner.values.expression.StoredValue;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.expression.TypedText;
import io.partita.planner.values.function.declaration.LibraryFunction;
import io.partita.planner.values.function.declaration.Signature;
import io.partita.planner.values.function.time.IntervalOperator;
import io.partita.planner.values.implicit.ArrayOperator;
import io.partita.planner.values.implicit.DialectFunction;
import io.partita.planner.values.implicit.DocumentOrder;
import io.partita.planner.values.implicit.IdleCast;
import io.partita.planner.values.implicit.JsonCoercion;
import io.partita.planner.values.predicate.PredicateKinds;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.DeclaredType;
import io.partita.planner.values.type.PostgresqlType;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import io.partita.planner.values.type.ValueOrigin;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The types of scalars, as far as the statement and the declared columns say them. */
public final class ScalarTypes {
    private final @Nullable Scope scope;

    public ScalarTypes(@Nullable Scope scope) {
        this.scope = scope;
    }

    public TextOrders texts() {
        return new TextOrders(this);
    }

    public EnumOperands enums() {
        return new EnumOperands(this);
    }

    public SqlType of(Scalar scalar) {
        if (scalar instanceof Scalar.Constant constant) {
            if (constant.type() == SqlType.TIMESTAMP) {
                return TimestampTypes.ofLiteral(constant);
            }
            return constant.type() == null ? SqlType.of(constant.value().type()) : constant.type();
        } else if (scalar instanceof Scalar.Now now) {
            return now.type() == SqlType.TIMESTAMP ? SqlType.TIMESTAMPTZ : now.type();
        }
        return scalar instanceof Scalar.Call call ? of(call) : scope == null ? SqlType.ANY : scope.type(scalar);
    }

    /**
     * The type that a value has if it is neither NULL nor MISSING, whatever the items hold; ANY if that depends on
     * them. A declared column may hold anything.
     */
    static SqlType certain(Scalar scalar) {
        if (scalar instanceof Scalar.Call call && call.function() instanceof ScalarFunctions function) {
            return switch (function) {
                case CASE, COALESCE, NULLIF -> SqlType.ANY;
                case CONCATENATE ->
                    call.operands().stream().map(ScalarTypes::certain).allMatch(SqlType.STRING::equals)
                            ? SqlType.STRING
                            : SqlType.ANY;
                default -> stated(scalar);
            };
        }
        return stated(scalar);
    }

    private static SqlType stated(Scalar scalar) {
        SqlType type = new ScalarTypes(null).of(scalar);
        return type == SqlType.JSON ? SqlType.ANY : type;
    }

    public ScalarForms forms() {
        return new ScalarForms(this, scope);
    }

    /** Where the values of a scalar come from. */
    public ValueOrigin origin(Scalar scalar) {
        if (!(scalar instanceof Scalar.Call call)) {
            return scope == null ? ValueOrigin.UNKNOWN : scope.valueOrigin(scalar);
        } else if (call.function() == TypedText.CHAR) {
            return ValueOrigin.CHAR_CAST;
        }
        List<Scalar> sources = sources(call);
        return !sources.isEmpty() && sources.stream().allMatch(this::holdsJson)
                ? ValueOrigin.JSON_MEMBER
                : ValueOrigin.UNKNOWN;
    }

    /** The origin of what is computed from some values, as far as their tables decide it. */
    public ValueOrigin originOf(List<Scalar> values) {
        return areOfSqlTables(values) ? ValueOrigin.SQL_TABLE : ValueOrigin.UNKNOWN;
    }

    /** Whether values follow the rules of SQL tables. Beside a document table, they have to read a SQL table and nothing else. */
    boolean areOfSqlTables(List<Scalar> values) {
        return scope != null
                && (scope.hasOnlySqlTables()
                        || (values.stream().noneMatch(value -> value.has(this::isOfOtherSource))
                                && !values.stream().allMatch(Scalar::isConstant)));
    }

    private boolean isOfOtherSource(Scalar part) {
        return (!(part instanceof Scalar.Call call) || call.operands().isEmpty())
                && !part.isConstant()
                && origin(part) != ValueOrigin.SQL_TABLE;
    }

    /** The values that a call chooses from or steps into. */
    private static List<Scalar> sources(Scalar.Call call) {
        List<Scalar> operands = call.operands();
        if (call.function() == ScalarFunctions.STEP) {
            return List.of(
                    operands.size() <= 2
                            ? operands.get(0)
                            : new Scalar.Call(ScalarFunctions.STEP, operands.subList(0, operands.size() - 1)));
        } else if (call.function() != ScalarFunctions.COALESCE && call.function() != ScalarFunctions.CASE) {
            return List.of();
        }
        return CommonType.resultPlaces(call.function(), operands.size()).stream()
                .map(operands::get)
                .filter(value -> !(value instanceof Scalar.Constant constant) || Truth.isKnown(constant.value()))
                .toList();
    }

    /** Whether the values of a scalar are JSON, or lie within JSON. */
    public boolean holdsJson(Scalar scalar) {
        return origin(scalar) == ValueOrigin.JSON_MEMBER || of(scalar) == SqlType.JSON;
    }

    /** The column of a result that a computed scalar is. */
    public ColumnDescription describe(String label, Scalar scalar) {
        ValueOrigin origin = origin(scalar);
        return new ColumnDescription(label, of(scalar), null, null)
                .withOrigin(origin == ValueOrigin.UNKNOWN ? originOf(List.of(scalar)) : origin)
                .withForm(formOfResult(scalar));
    }

    private ValueForm formOfResult(Scalar scalar) {
        ValueForm form = forms().of(scalar);
        int length = form.equals(ValueForm.NONE) && scalar instanceof Scalar.Call ? varyingLength(scalar) : 0;
        return length > 0 ? ValueForm.varying(length) : form;
    }

    /** The length of a VARCHAR column, of a cast to that type, or of a choice among such values of one length; else 0. */
    private int varyingLength(Scalar scalar) {
        if (!(scalar instanceof Scalar.Call call)) {
            DeclaredType declared =
                    DeclaredType.of(Objects.requireNonNullElse(scope == null ? null : scope.declaredType(scalar), ""));
            return PostgresqlType.of(SqlType.STRING, declared.name()) == PostgresqlType.VARCHAR
                            && !declared.arguments().isEmpty()
                    ? declared.arguments().get(0)
                    : forms().of(scalar).varyingLength();
        } else if (call.function() == ScalarFunctions.CAST && castTarget(call) == SqlType.STRING) {
            return ScalarForms.number(call, 2);
        } else if (call.function() instanceof SourceName) {
            return varyingLength(call.operands().get(0));
        }
        List<Integer> lengths = call.function() != ScalarFunctions.COALESCE && call.function() != ScalarFunctions.CASE
                ? List.of()
                : CommonType.resultPlaces(call.function(), call.operands().size()).stream()
                        .map(place -> varyingLength(call.operands().get(place)))
                        .distinct()
                        .toList();
        return lengths.size() == 1 ? lengths.get(0) : 0;
    }

    /** Prepares a scalar for a cast or an assignment to a type: a JSON string gets its quotes where they count. */
    public Scalar asTextOfJson(Scalar value, SqlType target) {
        return describe("", value).isQuotedFor(target) ? JsonCoercion.TEXT.of(value) : value;
    }

    /** An {@link IdleCast} in the place of a cast that changes no value. A column of a document table may hold any type. */
    Scalar orIdle(Scalar.Call cast) {
        Scalar operand = cast.operands().get(0);
        while (operand instanceof Scalar.Call call && call.function() instanceof TypedInput) {
            operand = call.operands().get(0);
        }
        SqlType from = !(SourceName.strip(operand) instanceof Scalar.Call) && areOfSqlTables(List.of(operand))
                ? of(operand)
                : IdleCast.is(operand) || certain(operand) == SqlType.STRING ? certain(operand) : SqlType.ANY;
        return cast.operands().size() == 2 && !operand.isConstant() && IdleCast.keeps(from, of(cast))
                ? new Scalar.Call(new IdleCast(of(cast), forms().of(cast)), List.of(operand))
                : cast;
    }

    private SqlType of(Scalar.Call call) {
        if (PredicateKinds.isPredicate(call)) {
            return SqlType.BOOLEAN;
        }
        SqlType fixed = call.function().resultType();
        if (call.function() == IntervalOperator.SHIFT_TIMESTAMP) {
            return TimestampTypes.madeOf(call.operands().get(0), this);

        } else if (call.function() == ArrayOperator.ELEMENT) {
            return castTarget(call);
        } else if (fixed != null) {
            return fixed;
        } else if (call.function() instanceof SourceName
                || call.function() instanceof StoredValue
                || call.function() instanceof DocumentOrder
                || call.function() instanceof TypedInput
                || call.function() instanceof CodedText
                || call.function() instanceof DialectOperand
                || call.function() == TypedText.CHAR
                || call.function() == TypedText.UUID
                || call.function() == DialectFunction.CHECKED_UUID) {
            return of(call.operands().get(0));
        } else if (call.function() instanceof LibraryFunction library) {
            return library.signature().result().equals("T") ? commonOf(call) : of(library.signature(), call.operands());
        }
        if (!(call.function() instanceof ScalarFunctions function)) {
            return SqlType.ANY;
        }
        return switch (function) {
            case PLUS, MINUS, TIMES, DIVIDE, REMAINDER, NEGATE -> SqlType.NUMBER;
            case SIZE -> SqlType.BIGINT;
            case CONCATENATE -> SqlType.STRING;
            case MAP -> SqlType.MAP;
            case LIST -> SqlType.LIST;
            case CAST, TRY_CAST, TIME_FORM ->
                castTarget(call) == SqlType.TIMESTAMP
                        ? TimestampTypes.madeOf(call.operands().get(0), this)
                        : castTarget(call);
            case COALESCE, CASE -> commonOf(call);
            case NULLIF -> of(call.operands().get(0));
            case STEP -> scope == null ? SqlType.ANY : scope.type(call);
            default -> SqlType.ANY;
        };
    }

    private SqlType of(Signature signature, List<Scalar> operands) {
        SqlType result = SqlType.valueOf(signature.result());
        return result == SqlType.TIMESTAMP ? TimestampTypes.ofFunction(signature, operands, this) : result;
    }

    static SqlType castTarget(Scalar.Call cast) {
        return cast.operands().get(1) instanceof Scalar.Constant constant
                        && constant.value() instanceof StringValue name
                ? SqlType.valueOf(name.value())
                : SqlType.ANY;
    }

    private SqlType commonOf(Scalar.Call call) {
        return CommonType.of(
                CommonType.resultPlaces(call.function(), call.operands().size()).stream()
                        .map(call.operands()::get)
                        .toList(),
                this);
    }

    /** Returns the top-level attribute that a scalar reads unchanged, or null. */
    @Nullable
    String attribute(Scalar scalar) {
        return scope == null ? null : scope.attribute(scalar);
    }

    /** Gives a column the name that it was written with, for warnings. Returns other scalars unchanged. */
    Scalar named(Scalar scalar) {
        return scalar instanceof Scalar.Column column
                        && scope != null
                        && scope.written(column) instanceof PathExpression path
                ? new SourceName(Objects.requireNonNullElse(attribute(column), ColumnLabels.of(path))).around(column)
                : scalar;
    }
}
