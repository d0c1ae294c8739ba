package io.partita.planner.binder.definition;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.ColumnDefault;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.ColumnDefinition.Nullability;
import io.partita.parser.StatementFormatter;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Statement.ColumnDeclaration;
import io.partita.parser.syntax.TypeName;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.definition.sketch.KnownAttributeTypes;
import io.partita.planner.binder.definition.sketch.Refusal;
import io.partita.planner.binder.definition.sketch.TableSketch;
import io.partita.planner.binder.definition.sketch.TypesInRules;
import io.partita.planner.binder.expression.EnumOperands;
import io.partita.planner.binder.expression.StoredExpressions;
import io.partita.planner.binder.type.ResolvedType;
import io.partita.planner.binder.write.DefaultBinder;
import io.partita.planner.catalog.column.ColumnRules;
import io.partita.planner.catalog.constraint.KeyPart;
import io.partita.planner.catalog.older.ViewMarks;
import io.partita.planner.catalog.table.View;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.FoldedCase;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.DeclaredType;
import io.partita.planner.values.type.Domain;
import io.partita.planner.values.type.EnumType;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.TypeNames;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The declaration of a column to its definition. */
final class ColumnBinder {
    /** All declarations of a table share one record. */
    private static final int LONGEST_DEFAULT = 1_000;

    private final Binding binding;

    private final BooleanSupplier isOfSqlTable;

    /** For a domain. */
    ColumnBinder(Binding binding) {
        this(binding, () -> true);
    }

    ColumnBinder(Binding binding, BooleanSupplier isOfSqlTable) {
        this.isOfSqlTable = isOfSqlTable;
        this.binding = binding;
    }

    /** The column without its identity, which needs a sequence. */
    ColumnDefinition bind(ColumnDeclaration column) {
        return bind(column, true);
    }

    /** @param fillsRows whether rows that exist get its default */
    ColumnDefinition bind(ColumnDeclaration column, boolean fillsRows) {
        ResolvedType type = ResolvedType.of(column.type(), binding);
        Domain domain = type.user() instanceof Domain own ? own : null;
        ColumnDefinition definition = new ColumnDefinition(
                column.name().text(),
                stored(type.builtIn()),
                text(type.builtIn()),
                column.notNull() || (domain != null && domain.isRequired())
                        ? Nullability.NOT_NULL
                        : Nullability.NULLABLE,
                domain == null ? null : defaultOf(domain),
                column.comment().filter(text -> !text.isEmpty()).orElse(null));
        return column.defaultValue()
                .map(value -> withDefault(definition, value, fillsRows))
                .orElse(definition);
    }

    static @Nullable ColumnDefault defaultOf(Domain domain) {
        return domain.byDefault() == null ? null : new ColumnDefault.Value(domain.byDefault());
    }

    private String text(TypeName type) {
        // An array of a type that Partita leaves out is a list.
        Optional<TypeName> known = type.element().filter(element -> !ResolvedType.isUnsupported(element));
        known.ifPresent(KnownAttributeTypes::resolve);
        return known.map(element -> DeclaredType.array(KnownAttributeTypes.text(element), convertsElements(type)))
                .orElseGet(() -> KnownAttributeTypes.text(type));
    }

    /** SHOW CREATE TABLE and dumps mark arrays as they mark the queries of views. */
    private boolean convertsElements(TypeName array) {
        int offset = array.position().offset();
        return !ViewMarks.hasDocumentRulesAt(binding.text(), offset)
                && (View.dialectAt(binding.text(), offset, binding.options().dialect())
                                .has(Meaning.TYPED_ARRAYS)
                        || (isOfSqlTable.getAsBoolean() && binding.hasOnSqlTables(Meaning.TYPED_ARRAYS)));
    }

    /** A column of any type is stored with the type NULL. */
    static AttributeType stored(TypeName type) {
        return Objects.requireNonNullElse(KnownAttributeTypes.resolve(type).stored(), AttributeType.NULL);
    }

    ColumnDefinition retyped(ColumnDefinition column, TypeName type) {
        return new ColumnDefinition(
                column.name(),
                stored(type),
                text(type),
                column.nullability() == Nullability.UNCHECKED ? Nullability.NULLABLE : column.nullability(),
                column.byDefault(),
                column.comment());
    }

    /** Whether every value of a column is one of the changed column, as it is. */
    static boolean widens(ColumnDefinition column, ColumnDefinition changed) {
        return column.nullability() != Nullability.UNCHECKED
                && column.typeName().startsWith(FoldedCase.TYPE)
                        == changed.typeName().startsWith(FoldedCase.TYPE)
                && (column.typeName().equals(changed.typeName())
                        || ColumnRules.ofDeclared(changed).takesAllOf(ColumnRules.ofDeclared(column)));
    }

    /** Tries the default of a column that gets another type. A column of times would keep a number as it is. */
    void checkDefault(ColumnDefinition former, ColumnDefinition column, ColumnDefault.Value value, Position position) {
        Scalar bound = DefaultBinder.bind(value, binding.catalog(), binding.options());
        SqlType type = TypeNames.find(DeclaredType.of(column).name());
        boolean isNull = bound instanceof Scalar.Constant constant && !Truth.isKnown(constant.value());
        if (former.type() == AttributeType.N && type != null && type.isTemporal() && !isNull) {
            throw new QueryException(
                    QueryErrorCode.INVALID_TEXT,
                    "this cannot be the DEFAULT: " + value.expression() + " is a number, and column \"" + column.name()
                            + "\" becomes " + column.typeName() + "; first run ALTER COLUMN .. DROP DEFAULT",
                    position);
        }
        tryDefault(column, bound, position);
    }

    /** The column with a default, which is tried now so that no INSERT fails of it. */
    ColumnDefinition withDefault(ColumnDefinition column, Expression value) {
        return withDefault(column, value, false);
    }

    private ColumnDefinition withDefault(ColumnDefinition column, Expression value, boolean fillsRows) {
        String text = TypesInRules.withoutUserTypes(
                StatementFormatter.formatOperand(new StoredExpressions(binding, null).stored(value)),
                binding,
                value.position());
        if (text.length() > LONGEST_DEFAULT) {
            throw Refusal.invalid("a DEFAULT has at most " + LONGEST_DEFAULT + " characters", value.position());
        }
        ColumnDefinition changed = column.withDefault(new ColumnDefault.Value(text));
        try {
            tryDefault(changed, value(value), value.position());
        } catch (QueryException unfit) {
            // Schemas for PostgreSQL have defaults beyond the size of their column, which no INSERT uses.
            if (fillsRows
                    || !binding.has(Meaning.OVERSIZED_DEFAULTS)
                    || (unfit.code() != QueryErrorCode.TOO_LONG_FOR_TYPE
                            && unfit.code() != QueryErrorCode.NUMBER_OUT_OF_RANGE)) {
                throw unfit;
            }
            binding.warnings()
                    .add(new Execution.Warning(
                            Execution.Warning.OTHER_TYPE,
                            "the DEFAULT does not fit column \"" + column.name()
                                    + "\", so an INSERT that needs it fails; widen the column, or change its DEFAULT"));
        }
        return changed;
    }

    /** One that draws a number is not evaluated. */
    private static void tryDefault(ColumnDefinition changed, Scalar scalar, Position position) {
        Arguments arguments = new Arguments(List.of(), Instant.EPOCH, ZoneOffset.UTC, Arguments.NONE.stopCheck());
        try {
            AttributeValue result = scalar.isConstant() ? scalar.evaluate(Row.EMPTY, arguments) : null;
            if (result != null && result.type() != AttributeType.NULL) {
                ColumnRules.ofPlain(changed).assign(result, arguments);
            }
        } catch (QueryException unfit) {
            throw new QueryException(unfit.code(), "this cannot be the DEFAULT: " + unfit.getMessage(), position)
                    .inPostgresql(unfit.postgresqlState());
        }
    }

    /** Tries the default of a column on the labels of its enum. */
    void checkLabels(TableSketch.Slot slot, Position position) {
        if (slot.userType instanceof EnumType type
                && slot.definition.byDefault() instanceof ColumnDefault.Value byDefault) {
            Scalar bound = DefaultBinder.bind(byDefault, binding.catalog(), binding.options());
            AttributeValue value = bound.isConstant() ? bound.evaluate(Row.EMPTY, KeyPart.arguments()) : null;
            if (Truth.isKnown(value)) {
                EnumOperands.require(
                        type, ColumnRules.ofDeclared(slot.definition).assign(value, KeyPart.arguments()), position);
            }
        }
    }

    Scalar value(Expression value) {
        return DefaultBinder.bind(value, binding.fixed());
    }
}
