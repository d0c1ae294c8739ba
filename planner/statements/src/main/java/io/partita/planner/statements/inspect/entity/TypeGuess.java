package io.partita.planner.statements.inspect.entity;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Conversions;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.form.ExampleForm;
import io.partita.planner.values.form.StoredTime;
import io.partita.planner.values.type.SqlType;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The type that the values of a column seem to have. A few values of another type do not change it.
 *
 * @param forms examples of its times, the most frequent first; empty if it has no usual form
 * @param isInKey whether keys are made of the values
 */
record TypeGuess(SqlType type, List<AttributeValue> forms, boolean isInKey) {
    /** A number under a name that ends so is no time, even if it has the digits of one. */
    private static final Pattern NO_TIME = Pattern.compile(
            "(.*_)?(id|pk|nr|no|num|number|phone|mobile|fax|account|code|ean|gtin|isbn|barcode|hash|seq|sequence|version"
                    + "|amount|total|sum|price|cents|balance|revenue|size|bytes|count|views|duration|population)_?\\d*");

    /** Returns null for documents, for JSON text, and for a name that holds several types. */
    static @Nullable TypeGuess of(String name, Stream<@Nullable AttributeValue> sampled, boolean isInKey) {
        List<AttributeValue> values = sampled.filter(Truth::isKnown).toList();
        if (values.isEmpty() || values.stream().anyMatch(ExampleForm::isJson)) {
            return null;
        }
        boolean mayCountTime = !NO_TIME.matcher(
                        name.replaceAll("(?<=\\p{Ll})(?=\\p{Lu})|\\W", "_").toLowerCase(Locale.ROOT))
                .matches();
        List<AttributeValue> forms = values.stream()
                .filter(value -> mayCountTime || value.type() != AttributeType.N)
                .map(StoredTime::formOf)
                .filter(Objects::nonNull)
                .toList();
        List<AttributeValue> ofTimestamps =
                forms.stream().filter(form -> !form.equals(StoredTime.DATE)).toList();
        if (EntitySample.areMost(ofTimestamps.size(), values.size())) {
            boolean hasFractions = values.stream()
                    .anyMatch(value -> value instanceof AttributeValue.NumberValue number
                            && number.value().stripTrailingZeros().scale() > 0);
            return ofTimestamps(
                    hasFractions
                            ? ofTimestamps.stream().map(TypeGuess::withFraction).toList()
                            : ofTimestamps,
                    isInKey);
        } else if (EntitySample.areMost(forms.size() - ofTimestamps.size(), values.size())) {
            return new TypeGuess(SqlType.DATE, List.of(StoredTime.DATE), isInKey);
        }
        Map<AttributeType, Long> counts =
                values.stream().collect(Collectors.groupingBy(AttributeValue::type, Collectors.counting()));
        long numbers = counts.getOrDefault(AttributeType.N, 0L);
        TypeGuess number = new TypeGuess(SqlType.NUMBER, List.of(), isInKey);
        if (numbers > 0
                && EntitySample.areMost(
                        values.stream()
                                .filter(value -> value.type() != AttributeType.BOOL && number.converted(value) != null)
                                .count(),
                        values.size())) {
            boolean hasCodes = values.stream()
                    .anyMatch(value -> value instanceof AttributeValue.StringValue text
                            && text.value().matches("0\\d+"));
            return 2 * numbers >= values.size() && !hasCodes
                    ? number
                    : new TypeGuess(SqlType.STRING, List.of(), isInKey);
        }
        return Stream.of(SqlType.STRING, SqlType.BOOLEAN)
                .filter(type -> EntitySample.areMost(counts.getOrDefault(type.stored(), 0L), values.size()))
                .map(type -> new TypeGuess(type, List.of(), isInKey))
                .findFirst()
                .orElse(null);
    }

    /** Writes would cut a time to a whole number if its example were one. */
    private static AttributeValue withFraction(AttributeValue form) {
        return form instanceof AttributeValue.NumberValue number
                ? AttributeValue.of(number.value().add(new BigDecimal("0.5")))
                : form;
    }

    /** A search in keys has to know all forms. A write needs only the usual one. */
    private static TypeGuess ofTimestamps(List<AttributeValue> all, boolean isInKey) {
        Map<AttributeValue, Long> counts =
                all.stream().collect(Collectors.groupingBy(form -> form, Collectors.counting()));
        List<AttributeValue> forms = counts.keySet().stream()
                .sorted(Comparator.<AttributeValue>comparingLong(counts::get)
                        .thenComparing(form -> ProposalText.literal(form).length())
                        .thenComparing(ProposalText::literal)
                        .reversed())
                .toList();
        if (isInKey) {
            // Without all its forms, a time that is read and written back would make another key.
            return new TypeGuess(StoredTime.typeOf(forms), forms, true);
        }
        List<AttributeValue> usual = forms.subList(0, 1);
        String layout = StoredTime.layout(forms.get(0));
        boolean isUsual = EntitySample.areMost(
                all.stream().map(StoredTime::layout).filter(layout::equals).count(), all.size());
        return new TypeGuess(StoredTime.typeOf(isUsual ? usual : forms), isUsual ? usual : List.of(), false);
    }

    String sql() {
        return type == SqlType.STRING ? "TEXT" : type.sqlName();
    }

    /** The words STORED AS with the examples, if it needs them. */
    Stream<String> storedAs() {
        return forms.isEmpty() || type == SqlType.DATE
                ? Stream.empty()
                : Stream.of(forms.stream()
                        .map(ProposalText::literal)
                        .collect(Collectors.joining(" OR ", "STORED AS ", "")));
    }

    /** Whether a statement can read a value. */
    boolean takes(@Nullable AttributeValue value) {
        return !Truth.isKnown(value) || converted(value) != null;
    }

    /** Whether CHECK VIEW would pass a value. */
    boolean holds(@Nullable AttributeValue value) {
        return !Truth.isKnown(value)
                || (takes(value)
                        && (!isInKey
                                || (type.isTemporal()
                                        ? forms.isEmpty() || StoredTime.isIn(forms, value)
                                        : value.type() == type.stored())));
    }

    private @Nullable AttributeValue converted(AttributeValue value) {
        if (value.type() == type.stored() && !type.isTemporal()) {
            return value;
        }
        try {
            return Conversions.convert(value, type.general(), Arguments.planning());
        } catch (QueryException unfit) {
            return null;
        }
    }
}
