package io.partita.planner.binder.expression;

import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.syntax.Arrows;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.TypeName;
import io.partita.planner.binder.syntax.ColumnLabels;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.system.CatalogFunction;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.CatalogForm;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.DeclaredType;
import io.partita.planner.values.type.PostgresqlType;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Binds the values that have a {@link CatalogForm}, and the other types of {@code pg_catalog}. */
public record CatalogOperands(ExpressionBinder expressions) {
    private static final Set<String> TEXT_TYPES =
            Set.of("NAME", "\"char\"", "\"name\"", "SQL_IDENTIFIER", "CHARACTER_DATA", "YES_OR_NO");
    private static final Set<String> VECTORS = Set.of("OIDVECTOR", "INT2VECTOR");
    private static final Set<String> OF_SUBSCRIPTS = Set.of("ARRAY_LOWER", "ARRAY_UPPER");
    private static final Set<String> TRANSACTION_COLUMNS =
            Set.of("xmin", "xmax", "relfrozenxid", "datfrozenxid", "transactionid", "backend_xid", "backend_xmin");
    private static final Scalar ONE = new Scalar.Constant(AttributeValue.of(1));

    /** Binds a cast to a type of the catalog, or returns null for any other. */
    @Nullable
    Scalar cast(Expression.Cast cast) {
        TypeName type = cast.type();
        CatalogForm form = form(type);
        if (type.element().map(CatalogOperands::form).isPresent()) {
            return array(cast, type.element().get());
        } else if (VECTORS.contains(type.name()) && !cast.lenient()) {
            return vector(expressions.bind(cast.operand()));
        } else if (form != null) {
            Scalar operand = expressions.bind(cast.operand());
            return cast.lenient()
                    ? new Scalar.Call(CatalogFunction.find("TO_" + form, catalog()), List.of(operand))
                    : CatalogFunction.cast(operand, form, catalog());
        }
        String plain = TEXT_TYPES.contains(type.name()) ? "TEXT" : type.name().equals("XID") ? "BIGINT" : null;
        return plain != null && expressions.binding().has(Meaning.POSTGRESQL_METADATA)
                ? expressions.bind(new Expression.Cast(
                        cast.operand(),
                        new TypeName(plain, List.of(), type.position()),
                        cast.lenient(),
                        cast.position()))
                : null;
    }

    boolean isVector(Scalar value) {
        return formOf(value) == CatalogForm.VECTOR;
    }

    Scalar vector(Scalar numbers) {
        return new Scalar.Call(CatalogFunction.find("VECTORIN", catalog()), List.of(numbers));
    }

    private Scalar array(Expression.Cast cast, TypeName element) {
        List<Expression> names = expressions.orArray(cast.operand()) instanceof Expression.ListLiteral list
                ? list.elements()
                : DocumentOperands.elements(cast.operand());
        if (names == null) {
            return new Scalar.Call(
                    CatalogFunction.find(form(element) + "NAMES", catalog()),
                    List.of(expressions.bind(cast.operand())));
        }
        return expressions.bind(new Expression.ListLiteral(
                names.stream()
                        .<Expression>map(name -> new Expression.Cast(name, element, cast.lenient(), name.position()))
                        .toList(),
                cast.position()));
    }

    static @Nullable CatalogForm form(TypeName type) {
        return Stream.of(CatalogForm.values())
                .filter(form -> form != CatalogForm.VECTOR
                        && (form.name().equals(type.name())
                                || TypeName.quoted(form.name().toLowerCase(Locale.ROOT))
                                        .equals(type.name())))
                .findFirst()
                .orElse(null);
    }

    Scalar call(CatalogFunction function, List<Expression> arguments) {
        return new Scalar.Call(
                function,
                function.symbol().equals("PG_TYPEOF")
                        ? List.of(new Scalar.Constant(AttributeValue.of(typeName(arguments.get(0)))))
                        : expressions.bindAll(arguments));
    }

    /** The name in {@code pg_type} of the type of an expression. */
    private String typeName(Expression written) {
        Scalar value = expressions.bind(written);
        ColumnDescription column = expressions.types().describe("", value).inItsForm();
        ValueForm form = column.form();
        String prefix = form.element() == null ? "" : "_";
        if (form.enumType() != null) {
            return prefix + form.enumType().name();
        }
        String declared = written instanceof Expression.Cast cast && !Arrows.isText(cast)
                ? cast.type().name()
                : expressions.spelling().declaredType(value);
        DeclaredType type = DeclaredType.of(Objects.requireNonNullElse(
                declared,
                Objects.requireNonNullElse(
                        (form.element() == null ? form : form.ofElement()).declaration(),
                        form.varyingLength() > 0 ? "VARCHAR" : "ANY")));
        SqlType single = Objects.requireNonNullElse(
                form.element(),
                column.type() == SqlType.LIST ? SqlType.JSON : form.isWhole() ? form.type() : column.type());
        return prefix
                + PostgresqlType.of(
                                single,
                                Objects.requireNonNullElse(type.element(), type).name())
                        .typeName();
    }

    /** Binds the name of a sequence. The cast in {@code 'ids'::regclass} is passed over, so that drawing a number reads no catalog. */
    Scalar name(Expression written) {
        if (written instanceof Expression.Cast cast
                && form(cast.type()) != null
                && cast.operand() instanceof Expression.StringLiteral text) {
            return expressions.bind(text);
        }
        return assigned(expressions.bind(written), SqlType.STRING);
    }

    /** Prepares a value for a place of some type. A place for text gets the name of an object, and not its OID. */
    public Scalar assigned(Scalar value, SqlType target) {
        return target == SqlType.STRING && formOf(value) != null
                ? expressions.dialect().text(value)
                : value;
    }

    /** Reads a literal or parameter as the name of an object if it is compared with one, as in {@code typinput = 'array_in'}. Returns null otherwise. */
    @Nullable
    Scalar beside(Scalar open, Scalar other) {
        CatalogForm form = formOf(other);
        return form == null || form == CatalogForm.VECTOR ? null : CatalogFunction.cast(open, form, catalog());
    }

    /** The place from 1 that a subscript of an array means. */
    Scalar place(Scalar array, Scalar subscript) {
        return formOf(array) == CatalogForm.VECTOR ? ScalarFunctions.PLUS.of(subscript, ONE) : subscript;
    }

    /** The subscript of a place from 1 in the array that a call reads. */
    public Scalar subscript(Scalar call, Scalar place) {
        return call instanceof Scalar.Call reading && formOf(reading.operands().get(0)) == CatalogForm.VECTOR
                ? ScalarFunctions.MINUS.of(place, ONE)
                : place;
    }

    /** The result of a call, which counts from 0 if it is a bound of a vector. */
    Scalar result(Expression.FunctionCall written, Scalar call) {
        return OF_SUBSCRIPTS.contains(written.name().text().toUpperCase(Locale.ROOT)) ? subscript(call, call) : call;
    }

    private @Nullable CatalogForm formOf(Scalar value) {
        return expressions.types().forms().of(value).catalog();
    }

    private SqlCatalog catalog() {
        return expressions.binding().catalog();
    }

    boolean isAgeOfTransaction(Expression.FunctionCall call) {
        return call.name().text().equalsIgnoreCase("AGE")
                && call.arguments().size() == 1
                && expressions.binding().has(Meaning.POSTGRESQL_METADATA)
                && (call.arguments().get(0) instanceof Expression.Cast cast
                        ? cast.type().name().equals("XID")
                        : call.arguments().get(0) instanceof Expression.PathExpression path
                                && TRANSACTION_COLUMNS.contains(ColumnLabels.of(path)));
    }
}
