package io.partita.planner.queries.reduction;

import io.partita.engine.api.expression.Condition.Comparator;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.reduction.ColumnTest;
import io.partita.engine.api.reduction.ColumnTests;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.StoredValue;
import io.partita.planner.values.expression.TimeValues;
import io.partita.planner.values.expression.UntypedText;
import io.partita.planner.values.row.Row;
import java.time.LocalDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Translates a predicate on items into a test of their stored bytes. Its times have to be {@linkplain TimeValues#settled settled}. */
record EncodedPredicate(ColumnTests tests, Arguments arguments) {
    private static final List<Scalar> DATE_TYPES = List.of(
            new Scalar.Constant(AttributeValue.of("DATE")), new Scalar.Constant(AttributeValue.of("TIMESTAMP")));

    /** Returns null if every item would have to be decoded. */
    @Nullable
    ColumnTest test(Scalar predicate) {
        if (!(predicate instanceof Scalar.Call call) || !(call.function() instanceof ScalarFunctions function)) {
            return null;
        }
        List<Scalar> operands = call.operands();
        return switch (function) {
            case AND -> combined(operands, ColumnTest::all);
            case OR -> combined(operands, ColumnTest::any);
            case NOT -> combined(operands, one -> one.get(0).negated());
            case EQUAL, NOT_EQUAL, LESS, LESS_OR_EQUAL, GREATER, GREATER_OR_EQUAL ->
                compare(operands.get(0), Comparator.valueOf(function.name()), operands.get(1));
            case BETWEEN -> between(operands);
            case LIKE -> like(operands);
            default -> null;
        };
    }

    private @Nullable ColumnTest combined(List<Scalar> operands, Function<List<ColumnTest>, ColumnTest> combination) {
        List<@Nullable ColumnTest> parts = operands.stream().map(this::test).toList();
        return parts.isEmpty() || parts.get(0) == null
                ? null
                : combination.apply(parts.stream()
                        .map(part -> Objects.<ColumnTest>requireNonNullElse(part, ColumnTest::decode))
                        .toList());
    }

    /** Both bounds are evaluated for each row, so both need a test. */
    private @Nullable ColumnTest between(List<Scalar> operands) {
        ColumnTest low = compare(operands.get(0), Comparator.GREATER_OR_EQUAL, operands.get(1));
        ColumnTest high = compare(operands.get(0), Comparator.LESS_OR_EQUAL, operands.get(2));
        return low == null || high == null || date(operands.get(2)) != null ? null : ColumnTest.all(List.of(low, high));
    }

    private @Nullable ColumnTest compare(Scalar left, Comparator comparator, Scalar right) {
        Path date = date(left);
        Path other = date(right);
        if (date == null) {
            return left instanceof Scalar.Attribute attribute
                    ? tests.compare(attribute.path(), comparator, value(right))
                    : null;
        } else if (other != null) {
            return tests.compareDates(date, comparator, other);
        }
        try {
            // The time is compared as text, so a spelling without seconds would sort otherwise.
            return value(right) instanceof AttributeValue.StringValue time
                            && time.value().matches("\\d{4}-.{5}T.{8}(\\.\\d*[1-9])?")
                    ? tests.compareDate(date, comparator, LocalDateTime.parse(time.value()))
                    : null;
        } catch (DateTimeParseException noTime) {
            return null;
        }
    }

    /** The attribute that a scalar compares as a date or a timestamp, or null. */
    private static @Nullable Path date(Scalar scalar) {
        return scalar instanceof Scalar.Call call
                        && call.function() == ScalarFunctions.TIME_ORDER
                        && call.operands().get(0) instanceof Scalar.Attribute attribute
                        && DATE_TYPES.contains(call.operands().get(1))
                ? attribute.path()
                : null;
    }

    /** Takes a pattern whose only special characters are percent signs. */
    private @Nullable ColumnTest like(List<Scalar> operands) {
        return StoredValue.stripText(operands.get(0)) instanceof Scalar.Attribute attribute
                        && value(operands.get(1)) instanceof AttributeValue.StringValue pattern
                        && (operands.size() == 2 || AttributeValue.of("\\").equals(value(operands.get(2))))
                        && pattern.value().indexOf('%') >= 0
                        && pattern.value().chars().noneMatch(sign -> sign == '_' || sign == '\\')
                ? tests.hasParts(attribute.path(), List.of(pattern.value().split("%", -1)))
                : null;
    }

    private @Nullable AttributeValue value(Scalar scalar) {
        boolean converts = UntypedText.isConverting(scalar) && scalar.isConstant();
        return converts
                        || scalar instanceof Scalar.Constant
                        || (scalar instanceof Scalar.Argument argument && !argument.spread())
                ? scalar.evaluate(Row.EMPTY, arguments)
                : null;
    }
}
