package io.partita.planner.binder.expression;

import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.scope.Scope;
import io.partita.planner.catalog.table.TableTraits;
import io.partita.planner.values.expression.Coercion;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.expression.TypedText;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.DeclaredType;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import io.partita.planner.values.type.ValueOrigin;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Tells how the column that a scalar reads stores its texts, bytes and times. */
final class ColumnSpelling {

    private final Binding binding;
    private final ScalarTypes types;
    private final @Nullable Scope scope;

    ColumnSpelling(ExpressionBinder expressions, @Nullable Scope scope) {

        this.binding = expressions.binding();
        this.types = expressions.types();
        this.scope = scope;
    }

    /** How the values of a scalar spell their text. It is null if they keep any spelling, and for a constant. */
    @Nullable
    TypedText typedText(Scalar scalar) {
        TypedText declared = typedText(declaredType(scalar));
        return declared != null || scalar.isConstant() || types.origin(scalar) == ValueOrigin.CHAR_CAST
                ? declared
                : ofForm(scalar);
    }

    /** The spelling that a compared value gets from another. A column takes none from a constant, so that its index still serves. */
    @Nullable
    TypedText beside(Scalar value, Scalar other) {
        if (value.isConstant() && types.origin(other) == ValueOrigin.CHAR_CAST) {
            return TypedText.CHAR;
        }
        return value.isConstant() && other.isConstant() ? ofForm(other) : typedText(other);
    }

    /** The values of a column keep their spelling in a subquery, a union, a choice or an array. */
    private @Nullable TypedText ofForm(Scalar scalar) {
        ValueForm form = types.forms().of(Coercion.ELEMENTS.strip(scalar));
        return ofForm(Spread.isSpread(scalar) ? form.ofElement() : form, () -> types.areOfSqlTables(List.of(scalar)));
    }

    /** A CHAR of a document table has a form for its padding, but keeps the blanks that were written. */
    private static @Nullable TypedText ofForm(ValueForm form, BooleanSupplier isOfSqlTables) {
        TypedText text = TypedText.of(form);
        return text == TypedText.CHAR && !isOfSqlTables.getAsBoolean() ? null : text;
    }

    @Nullable
    TypedText typedText(ColumnDescription column) {
        TypedText ofForm = ofForm(column.form(), column::isOfSqlTables);
        return ofForm == null ? typedText(declaredType(column.table(), column.attribute())) : ofForm;
    }

    static @Nullable TypedText typedText(@Nullable String declared) {
        return declared == null ? null : TypedText.of(DeclaredType.of(declared));
    }

    /** How text spells bytes beside a binary: with escapes if that is a BYTEA column, or a cast to BYTEA. */
    TypedText bytesBeside(Scalar binary) {
        boolean isCast = binary instanceof Scalar.Call call
                && call.function() == ScalarFunctions.CAST
                && call.operands().size() > 2;
        return isCast || "BYTEA".equals(declaredType(binary)) ? TypedText.BYTEA : TypedText.BYTES;
    }

    /** The declared type of a column of a SQL table, or null. */
    @Nullable
    String declaredType(Scalar scalar) {
        if (scope == null) {
            return null;
        }
        String own = scope.declaredType(scalar);
        return own == null ? declaredType(scope.table(scalar), scope.attribute(scalar)) : own;
    }

    @Nullable
    String declaredType(@Nullable String table, @Nullable String attribute) {
        return table == null || attribute == null
                ? null
                : binding.catalog().table(table).declaredType(attribute);
    }

    /** The type of a scalar; TIMESTAMP for a TIMESTAMPTZ column that still takes local times. */
    SqlType writtenType(Scalar value) {
        SqlType type = types.of(value);
        boolean isLeaf = value instanceof Scalar.Attribute || value instanceof Scalar.Column;
        String table = scope != null && isLeaf && type == SqlType.TIMESTAMPTZ ? scope.table(value) : null;
        return writtenType(type, table);
    }

    SqlType writtenType(SqlType type, @Nullable String table) {
        return table == null || type != SqlType.TIMESTAMPTZ
                ? type
                : TableTraits.writtenAs(type, binding.catalog().table(table).definition());
    }

    /** Whether all values of a scalar are instants. */
    boolean isInstant(Scalar value) {
        boolean isOfRule = value instanceof Scalar.Attribute && scope != null && scope.table(value) == null;
        return isOfRule ? scope.holdsInstants(value) : writtenType(value) == SqlType.TIMESTAMPTZ;
    }

    /** The same for a column of a subquery. */
    boolean isInstant(ColumnDescription column) {
        return writtenType(column.certainType(), column.table()) == SqlType.TIMESTAMPTZ;
    }
}
