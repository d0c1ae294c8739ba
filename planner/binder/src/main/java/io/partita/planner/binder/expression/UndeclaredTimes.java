package io.partita.planner.binder.expression;

import com.google.common.base.Suppliers;
import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.syntax.Expression;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.catalog.sample.SampledForms;
import io.partita.planner.catalog.sample.SampledTimes;
import io.partita.planner.catalog.sample.TableSamples;
import io.partita.planner.catalog.sample.UsualValue;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.expression.Conversions;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.expression.TextReadings;
import io.partita.planner.values.form.TimeForm;
import io.partita.planner.values.predicate.KnownValues;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Decides where the values of documents are compared as times, although no declaration or cast says so. */
record UndeclaredTimes(ExpressionBinder expressions, StoredOperands stored) {
    private static final Pattern DAY_OR_MONTH = Pattern.compile("\\d{4}-(0[1-9]|1[0-2])(-[0-3]\\d)?");

    /** What people type for a time, and what does not sort as ISO-8601 does. A cast reads it, or says why it cannot. */
    private static final Pattern OTHER_SPELLING = Pattern.compile(
            "(?i)\\s*(\\d{4}[-/.]\\d\\d?([-/.]\\d\\d?)?|\\d\\d?[-/.]\\d\\d?[-/.]\\d{4}|(19|20)\\d\\d[01]\\d[0-3]\\d"
                    + "|(\\d\\d?\\.?[- ])?(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*[- ](\\d\\d?,? )?\\d{4})"
                    + "([ T]+\\d\\d?:\\d\\d(:[\\d.]+)?Z?( ?[-+][\\d:]+| [a-z/_]+)?)?\\s*");

    /**
     * Makes a time of each quoted timestamp beside a value that may be one. A lookup in a key stays one of the text, because a tool names an item
     * by it, and so does a range of a key whose sampled times sort as that text does. A value whose sample has times is a time beside another such value.
     */
    List<Scalar> withTimes(List<Expression> written, List<Scalar> operands, boolean asksOrder) {
        List<Scalar> variable = stored.variable(operands);
        Binding binding = expressions.binding();
        if (variable.size() > 1
                && expressions.orderedDocuments().areTimes(variable)
                && (asksOrder || variable.stream().allMatch(each -> stored.usual(each) == UsualValue.TIME))) {
            return operands.stream()
                    .map(each -> each.isConstant() ? each : asTime(each))
                    .toList();
        }
        if (variable.size() != 1
                || !(stored.readsItems(variable.get(0)) || stored.isStoredParameter(variable.get(0)))
                || !binding.options().dialect().isSql()) {
            return operands;
        }
        Scalar subject = variable.get(0);
        String attribute =
                stored.isStoredParameter(subject) ? null : expressions.types().attribute(subject);
        SqlTable table = attribute == null ? null : stored.documentTable(subject);
        boolean isKey = table != null && table.isIndexed(attribute);
        boolean isOpen = expressions.types().of(subject) == SqlType.ANY;
        if (table == null
                ? !(isOpen && stored.mayVary(subject))
                : (isKey && !asksOrder) || !(isOpen || expressions.types().of(subject) == SqlType.STRING)) {
            return operands;
        }
        TableSamples samples = binding.catalog().samples();
        SampleOfValue sample = new SampleOfValue(
                table == null ? null : Suppliers.memoize(() -> samples.forms(table)),
                attribute,
                stored.sampledTimes(subject),
                isKey);
        List<Scalar> typed = new ArrayList<>(operands);
        for (int place = 0; place < operands.size(); place++) {
            for (Scalar text : texts(written.get(place), operands.get(place))) {
                Predicate<KnownValues> isTime = known -> known.value(text) instanceof AttributeValue.StringValue value
                        && sample.asksForTime(
                                value, () -> operands.stream().anyMatch(each -> isNoTime(known.value(each))));
                if (text instanceof Scalar.Argument parameter
                        && binding.literals().type(text) == null) {
                    binding.parameters().readAsTimeIf(parameter.slot(), isTime);
                }
                if (binding.literals().answer(isTime)
                        || (text != operands.get(place) && binding.parameters().typed(text) != text)) {
                    typed.set(place, Conversions.castOf(withDay(operands.get(place)), SqlType.TIMESTAMP));
                }
            }
        }
        return typed;
    }

    /**
     * What a sample says of a value. It is taken only for text that looks like a time.
     *
     * @param forms null for a member or an expression
     */
    private record SampleOfValue(
            @Nullable Supplier<SampledForms> forms,
            @Nullable String attribute,
            Supplier<SampledTimes> times,
            boolean isKey) {
        /** Whether the text of a time would be compared wrongly as text. */
        boolean asksForTime(AttributeValue.StringValue text, BooleanSupplier isBesideOtherText) {
            AttributeValue form = TimeForm.exampleOf(text);
            if (form != null && forms == null) {
                return true;
            } else if (form != null && isBesideOtherText.getAsBoolean()) {
                return forms.get().sortsWrongly(attribute, form);
            } else if (form != null && isKey) {
                return forms.get().sortsWrongly(attribute, form) || times.get().dates();
            } else if (form != null) {
                return forms.get().mayHoldTimes(attribute)
                        || times.get().dates()
                        || times.get().numbers();
            } else if (DAY_OR_MONTH.matcher(text.value()).matches()) {
                return !isKey && times.get().numbers();
            }
            return OTHER_SPELLING.matcher(text.value()).matches()
                    && (times.get().timestamps()
                            || times.get().dates()
                            || (times.get().numbers() && TextReadings.number(text.value()) == null));
        }
    }

    /** A quoted month stands for its first day. */
    private Scalar withDay(Scalar time) {
        return expressions
                        .binding()
                        .literals()
                        .answer(known -> known.value(time) instanceof AttributeValue.StringValue text
                                && text.value().matches("\\d{4}-\\d\\d"))
                ? ScalarFunctions.CONCATENATE.of(time, new Scalar.Constant(AttributeValue.of("-01")))
                : time;
    }

    static Scalar asTime(Scalar value) {
        return ScalarFunctions.TRY_CAST.of(value, new Scalar.Constant(AttributeValue.of(SqlType.TIMESTAMP.name())));
    }

    /** Whether a value and the column of a subquery are compared as times, as two attributes would be. */
    boolean areTimes(Scalar value, ColumnDescription column, boolean asksOrder) {
        if (!stored.hasScope() || !expressions.binding().options().dialect().isSql()) {
            return false;
        }
        boolean isQuoted = value.isConstant()
                && expressions
                        .binding()
                        .literals()
                        .answer(known -> known.value(value) instanceof AttributeValue.StringValue text
                                && TimeForm.exampleOf(text) != null);
        UsualValue own = isQuoted ? UsualValue.TIME : stored.usual(value);
        if (own != UsualValue.TIME && own != UsualValue.UNSEEN) {
            return false;
        }
        UsualValue other = stored.usual(column);
        return other == UsualValue.TIME
                ? asksOrder || own == other
                : asksOrder && own == UsualValue.TIME && other == UsualValue.UNSEEN;
    }

    /** The quoted literals and parameters that an operand is, or that it chooses from. */
    private static List<Scalar> texts(Expression written, Scalar operand) {
        if (operand instanceof Scalar.Call choice
                && choice.function() == ScalarFunctions.COALESCE
                && choice.isConstant()) {
            return choice.operands();
        }
        return (written instanceof Expression.StringLiteral || written instanceof Expression.Parameter)
                        && !Spread.isSpread(operand)
                ? List.of(operand)
                : List.of();
    }

    /** Whether a value is known, and cannot be compared with a time. */
    private static boolean isNoTime(@Nullable AttributeValue value) {
        return value instanceof AttributeValue.BooleanValue
                || (value instanceof AttributeValue.StringValue text && TextReadings.time(text.value()) == null);
    }
}
