package io.partita.planner.statements.inspect.entity;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.catalog.sample.SampledForms;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.form.ExampleForm;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Guesses the rules for the attributes that libraries keep by themselves: a version, the times of creation and change, and stored forms. */
final class AttributeRules {
    private static final String WHEN = "(_?(at|on|date|time|ts))?";
    private static final Pattern VERSION = Pattern.compile("(?i)_*(version|lock_?version|revision|rev)|__v");
    private static final Pattern CREATED = Pattern.compile("(?i)_ct|_*(created|creation|inserted)" + WHEN);
    private static final Pattern CHANGED = Pattern.compile("(?i)_md|_*(last_?)?(updated|modified|changed)" + WHEN);

    private final List<Item> members;
    private final Set<String> identity;
    private final Map<String, AttributeValue> examples;

    /** @param identity the attributes of the primary key and its inputs, which no update may change by itself */
    AttributeRules(List<Item> members, Set<String> identity) {
        this.members = members;
        this.identity = identity;
        this.examples = new SampledForms(members).examples();
    }

    /** The rule of a column, if it needs one. A column that is no attribute takes only a type. */
    Optional<String> of(String column, @Nullable TypeGuess type) {
        List<String> parts = new ArrayList<>();
        if (type != null) {
            parts.add(type.sql());
        }
        boolean isTime = type != null && type.type().isTimestamp();
        boolean isUsual =
                members.stream().filter(item -> Truth.isKnown(item.get(column))).count()
                        >= EntityGuess.AGREEMENT * members.size();
        boolean isKept = isUsual && !identity.contains(column);
        if (isKept && VERSION.matcher(column).matches() && isCounter(column)) {
            parts.add("DEFAULT 1 ON UPDATE COALESCE(" + ProposalText.name(column) + ", 0) + 1");
        } else if (isUsual && isTime && CREATED.matcher(column).matches()) {
            parts.add("DEFAULT CURRENT_TIMESTAMP");
        } else if (isKept && isTime && CHANGED.matcher(column).matches()) {
            parts.add("DEFAULT CURRENT_TIMESTAMP ON UPDATE CURRENT_TIMESTAMP");
        }
        if (type != null) {
            type.storedAs().forEach(parts::add);
        } else if (ExampleForm.isJson(examples.get(column))) {
            parts.add("STORED AS '{}'");
        }
        return parts.isEmpty()
                ? Optional.empty()
                : Optional.of(ProposalText.name(column) + " " + String.join(" ", parts));
    }

    /** A version that looks like a time is one. */
    private boolean isCounter(String attribute) {
        List<AttributeValue> values = members.stream()
                .map(item -> item.get(attribute))
                .filter(Truth::isKnown)
                .toList();
        return !examples.containsKey(attribute)
                && EntitySample.areMost(
                        values.stream()
                                .filter(value -> value instanceof AttributeValue.NumberValue number
                                        && number.value().stripTrailingZeros().scale() <= 0)
                                .count(),
                        values.size());
    }
}
