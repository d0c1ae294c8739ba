package io.partita.planner.catalog.sample;

import io.partita.engine.api.gate.ForeignTimes;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.values.expression.TimeKeys;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.form.ExampleForm;
import io.partita.planner.values.form.LooseTimes;
import io.partita.planner.values.form.TimeForm;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueJson;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The forms in which an application stores times and JSON, as some of its items show them. Immutable. */
public final class SampledForms {
    static final SampledForms NONE = new SampledForms(List.of());

    /** One value in ten may have another form, because a sample also has what other programs have written. */
    static final double AGREEMENT = 0.9;

    private static final Pattern FRACTION = Pattern.compile("\\.0+");

    private static final Pattern PADDED = Pattern.compile("\\.\\d*0(?!\\d)");

    /**
     * The endings that no lookup tries: zeros that fill three, six or nine digits unless JavaScript or PynamoDB writes them, a fraction that is
     * padded to another length than six or three, milliseconds before another sign of UTC than Z, PostgreSQL's and Ruby's signs of UTC, and an offset after the minutes.
     */
    private static final Pattern RARE = Pattern.compile(
            "\\.0{3}$|\\.0{6}(Z|\\+00:00)?$|\\.\\d{6,}0(?!\\d)|\\.\\d{3}\\+00|:\\d\\d\\+0000$|\\+00$| UTC$|^.{16}[-+]\\d| [-+]\\d+$");

    /** Each attribute with the forms in which one of its fractions of a second ends in a zero. */
    private final Set<Map.Entry<String, AttributeValue>> padded = new HashSet<>();

    private final Map<String, AttributeValue> examples = new TreeMap<>();
    private final Map<String, Set<StringValue>> spellings = new HashMap<>();
    private final Set<String> withJson = new HashSet<>();
    private final Set<String> withOffsets = new HashSet<>();

    /** The examples of the {@link LooseTimes} of each attribute that has some. */
    private final Map<String, Set<StringValue>> unsorted = new HashMap<>();

    private final Set<String> withoutTimes = new HashSet<>();
    private final Map<String, AttributeType> usualTypes = new HashMap<>();

    public SampledForms(List<Item> items) {
        Map<String, Integer> values = new HashMap<>();
        Map<String, Map<AttributeType, Integer>> types = new HashMap<>();
        Map<String, List<AttributeValue>> forms = new HashMap<>();
        items.forEach(item -> item.attributes().forEach((name, value) -> {
            AttributeValue form = ExampleForm.formOf(value);
            types.computeIfAbsent(name, none -> new EnumMap<>(AttributeType.class))
                    .merge(value.type(), Truth.isKnown(value) ? 1 : 0, Integer::sum);
            values.merge(name, Truth.isKnown(value) ? 1 : 0, Integer::sum);
            if (form != null) {
                forms.computeIfAbsent(name, none -> new ArrayList<>()).add(form);
                if (value instanceof StringValue time
                        && PADDED.matcher(time.value()).find()) {
                    padded.add(Map.entry(name, form));
                }
            }
            StringValue loose = form == null && value instanceof StringValue text ? LooseTimes.exampleOf(text) : null;
            if (loose != null) {
                unsorted.computeIfAbsent(name, none -> new LinkedHashSet<>()).add(loose);
            }
            if (value instanceof StringValue time
                    && TimeKeys.hasSeconds(time.value())
                    && ForeignTimes.hasOffset(time.value())) {
                withOffsets.add(name);
            }
            if (value instanceof StringValue time
                    && form instanceof StringValue example
                    && !ExampleForm.isJson(example)) {
                StringValue spelling = TimeKeys.hasSeconds(time.value()) ? example : TimeForm.withoutSeconds(example);
                spellings.computeIfAbsent(name, none -> new LinkedHashSet<>()).add(spelling);
                if (!withOffsets.contains(name) && RARE.matcher(time.value()).find()) {
                    withOffsets.add(name);
                }
            }
        }));
        values.forEach((name, count) -> {
            types.get(name).forEach((type, ofType) -> {
                if (ofType > 0 && ofType >= AGREEMENT * count) {
                    usualTypes.put(name, type);
                }
            });
            if (count > 0 && !spellings.containsKey(name) && !unsorted.containsKey(name)) {
                withoutTimes.add(name);
            }
        });
        forms.forEach((name, seen) -> {
            if (seen.stream().anyMatch(ExampleForm::isJson)) {
                withJson.add(name);
            }
            seen.stream()
                    .collect(Collectors.groupingBy(
                            form -> FRACTION.matcher(ValueJson.of(form)).replaceFirst("")))
                    .values()
                    .stream()
                    .filter(alike -> alike.size() >= AGREEMENT * values.get(name))
                    .findFirst()
                    .ifPresent(alike -> examples.put(name, usual(alike)));
        });
    }

    /** The most frequent number of digits, and of two such the larger one. */
    private static AttributeValue usual(List<AttributeValue> alike) {
        Map<AttributeValue, Long> counts =
                alike.stream().collect(Collectors.groupingBy(form -> form, Collectors.counting()));
        return Collections.max(
                counts.keySet(),
                Comparator.<AttributeValue>comparingLong(counts::get)
                        .thenComparing(form -> ValueJson.of(form).length()));
    }

    /** The type that nearly all values of an attribute have, or else ANY. */
    public SqlType usualType(String attribute) {
        return usualTypes.containsKey(attribute) ? SqlType.of(usualTypes.get(attribute)) : SqlType.ANY;
    }

    /** A value in the usual form of each attribute that has one. It is the value of no item. */
    public Map<String, AttributeValue> examples() {
        return Collections.unmodifiableMap(examples);
    }

    /**
     * The example for the spelling of a key, or null. Its fraction ends in a zero only if that of an item does. SQL leaves such zeros out, and would
     * otherwise take its own times for those of a program that pads them.
     */
    public @Nullable AttributeValue exampleOfKey(String attribute) {
        return examples.get(attribute) instanceof StringValue time ? ofKey(attribute, time) : examples.get(attribute);
    }

    /** Such an example for each spelling of a key. There are none if all values have the one that a new row gets. */
    public List<StringValue> spellingsOfKey(String attribute) {
        Set<StringValue> forms = spellings.getOrDefault(attribute, Set.of());
        long count = forms.stream()
                .map(form -> isPadded(attribute, form)
                        ? form.value()
                        : FRACTION.matcher(form.value()).replaceFirst(""))
                .distinct()
                .count();
        Set<StringValue> loose = unsorted.getOrDefault(attribute, Set.of());
        return count < 2
                        && loose.isEmpty()
                        && examples.containsKey(attribute)
                        && forms.stream().allMatch(form -> TimeKeys.hasSeconds(form.value()))
                ? List.of()
                : Stream.concat(forms.stream().map(form -> ofKey(attribute, form)), loose.stream())
                        .toList();
    }

    private StringValue ofKey(String attribute, StringValue form) {
        return isPadded(attribute, form) ? form : new StringValue(form.value().replaceFirst("(\\.0*)0", "$11"));
    }

    private boolean isPadded(String attribute, StringValue form) {
        return padded.contains(Map.entry(attribute, form));
    }

    /**
     * Whether a key has timestamps as text beside which the text of a time would sort wrongly. A local time may stand for the beginning of an instant.
     *
     * @param form the example of that time
     */
    public boolean sortsWrongly(String key, @Nullable AttributeValue form) {
        return form instanceof StringValue time
                && (unsorted.containsKey(key)
                        || spellings.getOrDefault(key, Set.of()).stream()
                                .anyMatch(stored -> !TimeForm.sortAlike(stored, time)));
    }

    /** Whether an attribute has a timestamp, or no value from which to judge. */
    public boolean mayHoldTimes(String attribute) {
        return !withoutTimes.contains(attribute);
    }

    /**
     * The attributes with times that a key would miss.
     *
     * @param withOffsets a lookup would, mostly for an offset
     * @param unsorted a range would too, because a text such as {@code 2024-3-1 9:00} sorts anywhere
     */
    public record OddTimes(Set<String> withOffsets, Set<String> unsorted) {}

    public OddTimes oddTimes() {
        return new OddTimes(Collections.unmodifiableSet(withOffsets), Collections.unmodifiableSet(unsorted.keySet()));
    }

    /** Whether any value of an attribute is JSON text. */
    public boolean showsJsonText(String attribute) {
        return withJson.contains(attribute);
    }
}
