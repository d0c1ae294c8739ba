package io.partita.planner.binder.expression;

import io.partita.engine.api.item.AttributeType;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.Arithmetic;
import io.partita.parser.syntax.Expression.StringLiteral;
import io.partita.planner.values.dialect.DialectOperand;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Conversions;
import io.partita.planner.values.expression.DocumentConcatenation;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.TextReadings;
import io.partita.planner.values.implicit.ArrayOperator;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.SqlType;
import java.util.List;

/** Binds {@code ||}. The types of the operands decide whether it joins JSON values, lists, bytes or text. */
final class ConcatenationBinder {

    private final ExpressionBinder expressions;

    private record Side(Expression written, Scalar scalar, SqlType type) {

        /** Whether it is text, and is not meant as JSON. */
        boolean isPlainText() {
            return written instanceof StringLiteral literal
                    ? !TextReadings.beginsAsDocument(literal.value()) && TextReadings.json(literal.value()) == null
                    : type.stored() == AttributeType.S;
        }
    }

    ConcatenationBinder(ExpressionBinder expressions) {
        this.expressions = expressions;
    }

    Scalar bind(Arithmetic written) {
        Side left = side(written.left());
        Side right = side(written.right());
        List<SqlType> types = List.of(left.type(), right.type());
        if (types.contains(SqlType.LIST) && !types.contains(SqlType.JSON)) {
            return expressions
                    .dialect()
                    .array(
                            DialectOperand.JOINED,
                            new Scalar.Call(
                                    DocumentConcatenation.LIST,
                                    expressions.documents().inOneForm(List.of(list(left, right), list(right, left)))));
        } else if ((types.contains(SqlType.JSON) || types.contains(SqlType.MAP))
                && !left.isPlainText()
                && !right.isPlainText()) {
            return DocumentConcatenation.JSON.of(json(left), json(right));
        } else if (types.contains(SqlType.BINARY) && !makesText(left) && !makesText(right)) {
            return DocumentConcatenation.BINARY.of(bytes(left, right), bytes(right, left));
        }
        return ScalarFunctions.CONCATENATE.of(text(left), text(right));
    }

    /** In PostgreSQL, bytes beside a value of a text type are joined as their text. */
    private boolean makesText(Side side) {
        return expressions.binding().has(Meaning.STRICT_TYPES)
                && side.type() == SqlType.STRING
                && !(side.written() instanceof StringLiteral || side.written() instanceof Expression.Parameter);
    }

    private Side side(Expression written) {
        Scalar scalar = expressions.bind(written);
        return new Side(written, scalar, expressions.types().of(scalar));
    }

    /** A value whose type is no collection is one element, even if it is NULL. */
    private Scalar list(Side side, Side other) {
        SqlType element = expressions.documents().elementType(other.scalar());
        if (element != SqlType.ANY && DocumentOperands.elements(side.written()) != null) {
            return expressions.documents().array(side.written(), side.scalar(), element);
        } else if (side.written() instanceof StringLiteral literal) {
            if (literal.value().stripLeading().startsWith("{")) {
                throw new QueryException(
                        QueryErrorCode.TYPE_MISMATCH,
                        "text in braces is no list; write ARRAY['a', 'b'], or cast the text to VARCHAR or MAP to add it as one element",
                        literal.position());
            }
            return side.scalar();
        } else if (side.written() instanceof Expression.Parameter
                && element != SqlType.ANY
                && expressions.binding().has(Meaning.STRICT_TYPES)) {
            // A client may send an array as text. Any other value stays as it is.
            return ArrayOperator.READ.of(side.scalar(), DocumentOperands.name(element));
        }
        return switch (side.type()) {
            case LIST, STRING_SET, NUMBER_SET, BINARY_SET, ANY -> side.scalar();
            default -> ScalarFunctions.LIST.of(side.scalar());
        };
    }

    private Scalar json(Side side) {
        return side.written() instanceof StringLiteral || side.written() instanceof Expression.Parameter
                ? expressions.documents().result(expressions.documents().parsed(side.written(), side.scalar()))
                : side.scalar();
    }

    private Scalar bytes(Side side, Side other) {
        expressions.binding().parameters().expect(side.written(), SqlType.BINARY, null);
        return new Scalar.Call(expressions.spelling().bytesBeside(other.scalar()), List.of(side.scalar()));
    }

    private Scalar text(Side side) {
        expressions.binding().parameters().expect(side.written(), SqlType.STRING, null);
        if (side.type().stored() == AttributeType.M) {
            return Conversions.castOf(
                    expressions.types().asTextOfJson(expressions.dialect().text(side.scalar()), SqlType.STRING),
                    SqlType.STRING);
        }
        return expressions
                .coercion()
                .named(side.written(), expressions.dialect().text(side.scalar()));
    }
}
