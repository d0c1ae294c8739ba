package io.partita.planner.binder.partiql;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.parser.syntax.Expression;
import io.partita.planner.binder.context.Literals;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Scalar;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * One PartiQL statement while it is bound.
 *
 * @param parameters gives the scalar of a {@code ?}: a constant in the server, an argument in the driver
 * @param hasExtensions whether the statement comes through the driver, which accepts some forms that DynamoDB refuses
 */
public record PartiqlBinding(
        StatementText text,
        Literals literals,
        Function<Expression.Parameter, Scalar> parameters,
        boolean hasExtensions) {

    /** A statement of the protocol, which comes with the values of its parameters. */
    public static PartiqlBinding ofServer(String text, List<AttributeValue> values) {
        return new PartiqlBinding(
                new StatementText(text), Literals.FIXED, parameter -> value(parameter, values), false);
    }

    private static Scalar value(Expression.Parameter parameter, List<AttributeValue> values) {
        if (parameter.index() >= values.size()) {
            throw PartiqlRefusals.invalid("Number of parameters in request and statement don't match.");
        }
        return new Scalar.Constant(values.get(parameter.index()));
    }

    /** Marks a form that only the driver accepts. For the server it throws the refusal. */
    void extension(Supplier<QueryException> refusal) {
        if (!hasExtensions) {
            throw refusal.get();
        }
    }

    RefusalVariants variants() {
        return new RefusalVariants(text, hasExtensions);
    }

    /** Refuses a value that is known to have another type than the key attribute. */
    public void checkKeyType(KeyAttribute attribute, Scalar value) {
        AttributeType type = literals.type(value);
        if (type != null && type != attribute.type()) {
            throw PartiqlRefusals.keyType(attribute.name());
        }
    }
}
