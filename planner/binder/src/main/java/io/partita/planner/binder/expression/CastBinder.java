package io.partita.planner.binder.expression;

import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.StringLiteral;
import io.partita.parser.syntax.TypeName;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.scope.Scope;
import io.partita.planner.binder.syntax.RowPredicates;
import io.partita.planner.binder.type.ResolvedType;
import io.partita.planner.binder.type.TypeBoundsBinder;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.TypedText;
import io.partita.planner.values.implicit.DialectFunction;
import io.partita.planner.values.implicit.IdleCast;
import io.partita.planner.values.implicit.VectorCast;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.DeclaredType;
import io.partita.planner.values.type.PostgresqlType;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.TypeNames;
import io.partita.planner.values.type.ValueForm;
import io.partita.planner.values.type.VectorValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Binds CAST and TRY_CAST. */
final class CastBinder {
    private final ExpressionBinder expressions;
    private final Binding binding;
    private final ScalarTypes types;
    private final @Nullable Scope scope;
    private final LiteralBinder literals;

    CastBinder(ExpressionBinder expressions, @Nullable Scope scope, LiteralBinder literals) {
        this.expressions = expressions;
        this.binding = expressions.binding();
        this.types = expressions.types();
        this.scope = scope;
        this.literals = literals;
    }

    Scalar cast(Expression.Cast cast) {
        if (binding.has(Meaning.STRICT_TYPES)
                && (isOfBits(cast.operand())
                        || (isOfBits(cast)
                                && !(cast.operand() instanceof StringLiteral
                                        || cast.operand() instanceof Expression.NullLiteral
                                        || cast.operand() instanceof Expression.Parameter)))) {
            throw BindingRefusals.unsupported(
                    "BIT(n) is stored as its digits, and cannot be converted; keep the bits in an integer, and use & and |",
                    cast.position());
        }
        ResolvedType type = ResolvedType.of(cast.type(), binding);
        Scalar converted =
                castToBuiltIn(new Expression.Cast(cast.operand(), type.builtIn(), cast.lenient(), cast.position()));
        Scalar value = type.user() == null ? converted : UserTypeCasts.bind(cast, type.user(), converted, expressions);
        if (cast.operand() instanceof Expression.Parameter parameter
                && !parameter.declared().type().isEmpty()) {
            binding.parameters().variables().add(value);
        }
        return value;
    }

    private static boolean isOfBits(Expression value) {
        return value instanceof Expression.Cast cast
                && cast.type().name().equals("BIGINT")
                && cast.type().alias().filter(name -> name.startsWith("BIT(")).isPresent();
    }

    private Scalar castToBuiltIn(Expression.Cast cast) {
        SqlType type = TypeNames.ofCast(cast.type().name());
        if (type == null) {
            throw BindingRefusals.unknownType(
                    cast.type().name(), "", cast.type().position());
        }
        if (type == SqlType.INTERVAL && !cast.type().arguments().isEmpty()) {
            throw BindingRefusals.invalid(
                    "INTERVAL takes no precision; leave it out", cast.type().position());
        } else if (type == SqlType.INTERVAL && !cast.lenient() && cast.operand() instanceof StringLiteral text) {
            return expressions
                    .dialect()
                    .interval(IntervalBinder.constant(IntervalBinder.parse(text.value(), text.position())));
        }
        if (cast.type().name().equals(VectorValues.TYPE)) {
            return vector(cast);
        }
        Scalar bound = castOperand(cast, type);
        Scalar operand = types.asTextOfJson(type == SqlType.STRING ? text(bound) : bound, type);
        binding.parameters().expect(cast.operand(), type, null);
        suggestToOperand(cast);
        if (type == SqlType.JSON && !cast.lenient() && binding.has(Meaning.JSON_VALUES)) {
            return expressions.documents().parsed(cast.operand(), operand);
        } else if (cast.type().element().isPresent() && !cast.lenient()) {
            operand = expressions
                    .documents()
                    .cast(cast.operand(), operand, cast.type().element().get());
        } else if (ColumnSpelling.typedText(cast.type().name()) == TypedText.CHAR) {
            operand = expressions.dialect().blank(operand);
        }
        List<Scalar> operands = new ArrayList<>();
        boolean isDeclared = cast.operand() instanceof Expression.Parameter parameter
                && !parameter.declared().type().isEmpty();
        boolean dropsZone = type == SqlType.TIMESTAMP
                && (types.of(operand) == SqlType.TIMESTAMPTZ || (isDeclared && binding.has(Meaning.POSTGRESQL_TIMES)));
        operands.add(dropsZone ? TimestampTypes.as(operand, SqlType.LOCAL_TIMESTAMP) : operand);
        operands.add(new Scalar.Constant(AttributeValue.of(type.name())));
        operands.addAll(TypeBoundsBinder.bounds(cast.type(), type));
        Scalar.Call converted =
                new Scalar.Call(cast.lenient() ? ScalarFunctions.TRY_CAST : ScalarFunctions.CAST, operands);
        if (type == SqlType.DOUBLE) {
            return expressions.numbers().cast(types.orIdle(converted), operand);
        }

        if (hasOwnRules(cast.type().element().orElse(cast.type()))) {
            return types.texts().cast(cast, converted);
        }
        TypedText ofElements = ColumnSpelling.typedText(
                cast.type().element().map(TypeName::name).orElse(null));
        if (ofElements == TypedText.UUID
                && !cast.lenient()
                && expressions.dialect().checksUuid(bound)) {
            return new Scalar.Call(
                    new IdleCast(SqlType.LIST, ValueForm.UUID.array(SqlType.STRING)),
                    List.of(new Scalar.Call(DialectFunction.CHECKED_UUID, List.of(converted))));
        }
        return ColumnSpelling.typedText(cast.type().name()) == TypedText.CHAR
                ? new Scalar.Call(TypedText.CHAR, List.of(converted))
                : ColumnSpelling.typedText(cast.type().name()) == TypedText.UUID
                                && !cast.lenient()
                                && expressions.dialect().checksUuid(bound)
                        ? new Scalar.Call(
                                new IdleCast(SqlType.STRING, ValueForm.UUID), List.of(types.orIdle(converted)))
                        : types.orIdle(converted);
    }

    /** A parameter that was bound as a time or as bytes gets PostgreSQL's text of that type. */
    private Scalar text(Scalar value) {
        Scalar typed =
                binding.has(Meaning.POSTGRESQL_TEXT) ? binding.parameters().typed(value) : value;
        return expressions.dialect().text(typed);
    }

    /** Whether a type is text that ignores its case, an address, or a time with a zone. */
    boolean hasOwnRules(TypeName type) {
        ValueForm form = ValueForm.of(SqlType.STRING, type.name());
        return form.isKindOfText() && !form.equals(ValueForm.UUID) && !binding.hasDocumentRules();
    }

    private Scalar vector(Expression.Cast cast) {
        Scalar operand = expressions.bind(cast.operand());
        if (cast.operand() instanceof Expression.Parameter) {
            binding.parameters().suggest(operand, PostgresqlType.VECTOR.typeName());
        }
        int dimensions = cast.type().arguments().stream().findFirst().orElse(VectorValues.ANY_DIMENSIONS);
        return new Scalar.Call(new VectorCast(dimensions, cast.lenient()), List.of(operand));
    }

    private Scalar castOperand(Expression.Cast cast, SqlType type) {
        if (type == SqlType.STRING && RowPredicates.row(cast.operand()) != null) {
            return expressions.bindAsText(cast.operand());
        }
        Scalar bound = cast.type().element().isPresent()
                        && cast.operand() instanceof Expression.ListLiteral list
                        && binding.has(Meaning.TYPED_ARRAYS)
                ? literals.array(list, expressions.bindAll(list.elements()))
                : expressions.bind(cast.operand());
        if (cast.lenient()) {
            return bound;
        } else if (type == SqlType.STRING) {
            bound = new RowText(expressions, scope).of(cast.operand(), bound);
        }
        expressions.strict().requireCast(cast, bound, type);
        boolean becomesUuid = ColumnSpelling.typedText(cast.type().name()) == TypedText.UUID
                && expressions.spelling().typedText(bound) != TypedText.UUID;
        return becomesUuid
                ? expressions.dialect().uuid(cast.operand(), bound)
                : expressions
                        .dialect()
                        .input(
                                cast.operand(),
                                expressions.numbers().converted(bound, type),
                                type == SqlType.TIMESTAMP ? SqlType.LOCAL_TIMESTAMP : type);
    }

    /** A cast to an array or a UUID says more of a parameter than its SQL type does. */
    private void suggestToOperand(Expression.Cast cast) {
        TypeName single = cast.type().element().orElse(cast.type());
        boolean isArray = cast.type().element().isPresent();
        if (cast.operand() instanceof Expression.Parameter
                && (isArray || ColumnSpelling.typedText(single.name()) == TypedText.UUID)) {
            PostgresqlType type = single.alias().equals(Optional.of("OID"))
                    ? PostgresqlType.OID
                    : PostgresqlType.of(TypeNames.ofElement(DeclaredType.of(single.name())), single.name());
            binding.parameters().suggest(expressions.bind(cast.operand()), (isArray ? "_" : "") + type.typeName());
        }
    }
}
