package io.partita.planner.binder.query;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.parser.syntax.Position;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.expression.CommonType;
import io.partita.planner.binder.expression.DialectBinder;
import io.partita.planner.binder.expression.ExpressionBinder;
import io.partita.planner.binder.expression.MatchedTypes;
import io.partita.planner.binder.expression.StrictTypes;
import io.partita.planner.binder.expression.TextOrders;
import io.partita.planner.binder.expression.TimeComparison;
import io.partita.planner.binder.expression.TypedNumbers;
import io.partita.planner.values.dialect.TypedInput;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Conversions;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import io.partita.planner.values.type.ValueOrigin;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One column of several branches of a set operation, or of several rows of VALUES. NULL and quoted literals take the type
 * of the others, as in PostgreSQL.
 */
final class CommonColumn {

    /** @param literal the NULL or quoted literal that the branch has here, or null for any other expression. A parameter counts as NULL */
    record Branch(
            ColumnDescription column,
            @Nullable AttributeValue literal,
            @Nullable Scalar parameter) {
        static Branch of(ColumnDescription column, @Nullable Scalar value) {
            AttributeValue plain =
                    value instanceof Scalar.Constant constant && constant.type() == null ? constant.value() : null;
            if (value instanceof Scalar.Argument) {
                return new Branch(column, AttributeValue.nullValue(), value);
            }
            boolean isOpen = plain != null && (plain.type() == AttributeType.NULL || plain.type() == AttributeType.S);
            return new Branch(column, isOpen ? plain : null, null);
        }
    }

    private CommonColumn() {}

    static ColumnDescription of(List<Branch> branches, Binding binding, Position position) {
        List<ColumnDescription> typed = branches.stream()
                .filter(branch -> branch.literal() == null)
                .map(Branch::column)
                .toList();
        List<AttributeValue> texts = branches.stream()
                .map(Branch::literal)
                .filter(StringValue.class::isInstance)
                .toList();
        SqlType type = typed.stream()
                .map(ColumnDescription::type)
                .reduce(CommonType::of)
                .orElse(texts.isEmpty() ? SqlType.ANY : SqlType.STRING);
        ColumnDescription first = branches.get(0)
                .column()
                .required(branches.stream().allMatch(branch -> branch.column().isRequired()));
        if (branches.stream()
                .allMatch(branch -> branch.column()
                        .as(first.label())
                        .from(first.source())
                        .required(first.isRequired())
                        .equals(first))) {
            return first;
        }
        boolean isOfSqlTables = typed.stream().anyMatch(ColumnDescription::isOfSqlTables)
                && typed.stream().allMatch(column -> column.isOfSqlTables() || column.table() == null);
        if (isOfSqlTables) {
            MatchedTypes.requireOneFamily(typed, binding, position);
        }
        boolean isStrict = binding.has(Meaning.STRICT_TYPES);
        if (isStrict) {
            requireFit(texts, typed, position);
        }
        boolean fit = texts.stream().allMatch(text -> fits(text, type))
                || (isStrict
                        && typed.stream()
                                .allMatch(column -> column.certainType() == SqlType.DATE
                                        || column.certainType().isTimestamp()));
        boolean isJson = texts.isEmpty() && !typed.isEmpty() && typed.stream().allMatch(ColumnDescription::holdsJson);
        boolean isMixed = (!fit && type.stored() == AttributeType.N)
                || typed.stream().anyMatch(column -> column.origin() == ValueOrigin.NUMBERS_AND_LITERALS);
        return new ColumnDescription(
                        first.label(),
                        fit ? type : SqlType.ANY,
                        null,
                        null,
                        typed.stream().anyMatch(ColumnDescription::isSampled))
                .withForm(typed.stream()
                        .map(ColumnDescription::certainForm)
                        .reduce(ValueForm::beside)
                        .filter(form -> texts.isEmpty() || isStrict || !form.equals(ValueForm.UUID))
                        .orElse(ValueForm.NONE))
                .withOrigin(
                        isMixed
                                ? ValueOrigin.NUMBERS_AND_LITERALS
                                : isJson
                                        ? ValueOrigin.JSON_MEMBER
                                        : isOfSqlTables ? ValueOrigin.SQL_TABLE : ValueOrigin.UNKNOWN);
    }

    private static void requireFit(List<AttributeValue> texts, List<ColumnDescription> typed, Position position) {
        typed.stream()
                .map(column -> column.inItsForm().certainType())
                .reduce(CommonType::of)
                .ifPresent(type -> texts.forEach(text -> StrictTypes.requireFit(text, type, position)));
    }

    private static boolean fits(AttributeValue text, SqlType type) {
        try {
            Conversions.convert(text, type, new Arguments(List.of(), Instant.EPOCH, ZoneOffset.UTC));
            return true;
        } catch (QueryException unfit) {
            return false;
        }
    }

    /** The form of the first branch that has a type. */
    static ValueForm firstForm(List<Branch> branches) {
        return branches.stream()
                .filter(branch -> branch.literal() == null)
                .map(branch -> branch.column().form())
                .findFirst()
                .orElse(ValueForm.NONE);
    }

    /** The value of a branch in the type of the column. A number is not rounded. */
    static Scalar converted(Scalar value, Branch branch, ValueForm first, ColumnDescription common, Binding binding) {
        return new DialectBinder(binding, null)
                .amongChars(
                        converted(value, branch, common, binding),
                        branch.column().form(),
                        first,
                        common.form());
    }

    private static Scalar converted(Scalar value, Branch branch, ColumnDescription common, Binding binding) {
        SqlType type = common.type();
        if (branch.parameter() != null && binding.has(Meaning.STRICT_TYPES)) {
            return new ExpressionBinder(binding, null).parameters().typedAs(branch.parameter(), value, common);
        }
        if (type == SqlType.TIMESTAMPTZ
                && binding.has(Meaning.POSTGRESQL_TIMES)
                && CommonType.isLocal(branch.column().certainType())) {
            return DialectBinder.asInstant(value);
        } else if (type.isTimestamp() && branch.column().certainType() == SqlType.DATE) {
            return TimeComparison.call(ScalarFunctions.TIME_FORM, value, type);
        }
        ScalarFunction spelling = TextOrders.spellingOf(common.form(), binding);
        if (spelling != null && !branch.column().form().equals(common.form())) {
            return new Scalar.Call(spelling, List.of(value));
        }
        if (!(branch.literal() instanceof StringValue) || type == SqlType.ANY || type == SqlType.STRING) {
            return binding.has(Meaning.TYPED_NUMBERS)
                    ? TypedNumbers.inCommon(value, branch.column().certainForm(), common.form())
                    : value;
        }
        Scalar read = CommonType.inPostgresql(value, type, binding);
        if (read != null) {
            return read;
        }
        SqlType target = type.stored() == AttributeType.N
                ? SqlType.NUMBER
                : type == SqlType.LOCAL_TIMESTAMP ? SqlType.TIMESTAMP : type;
        return Conversions.castOf(
                type.isTemporal() && binding.has(Meaning.POSTGRESQL_TIMES)
                        ? DialectBinder.read(TypedInput.TEXT, value, type)
                        : value,
                target);
    }
}
