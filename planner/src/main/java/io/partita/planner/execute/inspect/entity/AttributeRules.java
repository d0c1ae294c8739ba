package io.partita.planner.execute.inspect.entity;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.model.catalog.SampledForms;
import io.partita.planner.model.expression.Truth;
import io.partita.planner.model.form.ExampleForm;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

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

    /** The rule of an attribute, if it needs one. */
    Optional<String> of(String attribute) {
        List<String> parts = new ArrayList<>();
        AttributeValue example = examples.get(attribute);
        boolean isTime = example != null && !ExampleForm.isJson(example);
        boolean isUsual = members.stream()
                        .filter(item -> Truth.isKnown(item.get(attribute)))
                        .count()
                >= EntityGuess.AGREEMENT * members.size();
        boolean isKept = isUsual && !identity.contains(attribute);
        if (isKept && VERSION.matcher(attribute).matches() && example == null && isCounter(attribute)) {
            parts.add("DEFAULT 1 ON UPDATE COALESCE(" + ProposalText.name(attribute) + ", 0) + 1");
        } else if (isUsual && isTime && CREATED.matcher(attribute).matches()) {
            parts.add("DEFAULT CURRENT_TIMESTAMP");
        } else if (isKept && isTime && CHANGED.matcher(attribute).matches()) {
            parts.add("DEFAULT CURRENT_TIMESTAMP ON UPDATE CURRENT_TIMESTAMP");
        }
        if (example != null) {
            parts.add("STORED AS " + ProposalText.literal(example));
        }
        return parts.isEmpty()
                ? Optional.empty()
                : Optional.of(ProposalText.name(attribute) + " " + String.join(" ", parts));
    }

    private boolean isCounter(String attribute) {
        return members.stream()
                .map(item -> item.get(attribute))
                .filter(Truth::isKnown)
                .allMatch(value -> value instanceof AttributeValue.NumberValue number
                        && number.value().stripTrailingZeros().scale() <= 0);
    }
}
