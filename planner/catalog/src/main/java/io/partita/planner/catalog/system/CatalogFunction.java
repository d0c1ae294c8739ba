package io.partita.planner.catalog.system;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Conversions;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.function.declaration.Signature;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.CatalogForm;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A function that reads the catalog. It gives NULL if its first argument is NULL. */
public record CatalogFunction(Definition definition, SqlCatalog catalog) implements ScalarFunction {
    /** What a function takes and gives. Its body returns null, a text, a number, a truth value, a list, or an Optional of one. */
    record Definition(Signature signature, ValueForm form, Function<Call, ?> body) {}

    /** The function of a name in any case, or null. */
    public static @Nullable CatalogFunction find(String name, SqlCatalog catalog) {
        Definition definition = CatalogFunctions.BY_NAME.get(name.toUpperCase(Locale.ROOT));
        return definition == null ? null : new CatalogFunction(definition, catalog);
    }

    /** Casts a name or a number to a type such as REGCLASS. */
    public static Scalar cast(Scalar value, CatalogForm form, SqlCatalog catalog) {
        return new Scalar.Call(Objects.requireNonNull(find(form.name(), catalog)), List.of(value));
    }

    /** The text that is shown for a value of such a type. */
    public static Scalar text(Scalar value, CatalogForm form, SqlCatalog catalog) {
        return new Scalar.Call(Objects.requireNonNull(find(form + "OUT", catalog)), List.of(value));
    }

    /** Whether a scalar has one value throughout an execution. */
    public static boolean isStable(Scalar scalar) {
        return scalar instanceof Scalar.Call call
                ? (call.function().isDeterministic()
                                || (call.function() instanceof CatalogFunction function && !function.isVolatile()))
                        && call.operands().stream().allMatch(CatalogFunction::isStable)
                : scalar.isConstant();
    }

    public Signature signature() {
        return definition.signature();
    }

    public ValueForm form() {
        return definition.form();
    }

    @Override
    public String symbol() {
        return signature().name();
    }

    @Override
    public String toString() {
        return symbol();
    }

    /** No shared plan, index or check may hold a result. */
    @Override
    public boolean isDeterministic() {
        return false;
    }

    @Override
    public boolean isVolatile() {
        return SessionFunctions.VOLATILE.contains(symbol());
    }

    @Override
    public SqlType resultType() {
        return SqlType.valueOf(signature().result());
    }

    @Override
    public AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        List<AttributeValue> values = operands.stream()
                .map(operand ->
                        Objects.requireNonNullElse(operand.evaluate(row, arguments), AttributeValue.nullValue()))
                .toList();
        if (!values.isEmpty() && !Truth.isKnown(values.get(0))) {
            return AttributeValue.nullValue();
        }
        CallLimit limit = arguments.execution() == null ? CallLimit.current() : arguments.execution();
        Object result =
                limit.apply(() -> definition.body().apply(new Call(SchemaObjects.of(catalog, arguments), values)));
        return SystemCatalog.value(result instanceof Optional<?> optional ? optional.orElse(null) : result);
    }

    /** The arguments of one call, by their places from 0. Clients write numbers and truth values in quotes too. */
    record Call(SchemaObjects objects, List<AttributeValue> values) {
        boolean has(int place) {
            return place < values.size() && Truth.isKnown(values.get(place));
        }

        /** Empty for NULL. */
        String text(int place) {
            return has(place) ? ((AttributeValue.StringValue) as(place, SqlType.STRING)).value() : "";
        }

        /** Returns -1 for NULL, which is no OID, column or length. */
        long number(int place) {
            return has(place)
                    ? ((AttributeValue.NumberValue) as(place, SqlType.BIGINT))
                            .value()
                            .longValue()
                    : -1;
        }

        boolean flag(int place) {
            return has(place) && Truth.isTrue(as(place, SqlType.BOOLEAN));
        }

        /** An OID that is given as a number or as a name. */
        long oid(int place, CatalogForm form) {
            return values.get(place) instanceof AttributeValue.StringValue name
                            && !name.value().matches("[0-9]+")
                    ? objects.names().require(form, name.value())
                    : number(place);
        }

        /** The relation that the first argument means, if it is of this kind. */
        <T extends PgRelation> Optional<T> relation(Class<T> kind) {
            return objects.find(kind, oid(0, CatalogForm.REGCLASS));
        }

        private AttributeValue as(int place, SqlType type) {
            return Conversions.convert(values.get(place), type, objects.arguments());
        }
    }
}
