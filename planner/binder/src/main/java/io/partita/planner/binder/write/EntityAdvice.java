package io.partita.planner.binder.write;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.TypeName;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.query.ViewQueryBinder;
import io.partita.planner.catalog.entity.Entity;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.row.Hidden;
import io.partita.planner.values.session.Execution;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Warns of a write through an entity view that the application may be unable to read or to find, as far as the sample of the statement shows. */
public final class EntityAdvice {
    /** Fewer items may all have an attribute by chance. */
    private static final int LEAST_MEMBERS = 3;

    private final Binding binding;
    private final SqlTable table;
    private final Entity entity;
    private final List<Item> members;
    private final IdentityHashMap<Item, Map<String, AttributeValue>> expected = new IdentityHashMap<>();

    public EntityAdvice(Binding binding, SqlTable table) {
        this.binding = binding;
        this.table = table;
        this.entity = Objects.requireNonNull(table.entity());
        this.members = ViewQueryBinder.membersAmong(
                binding.catalog().samples().itemsOf(table, false),
                entity.rules().members());
    }

    /** For a new view. */
    public void ofRules() {
        List<String> wrong = contradicted().toList();
        warn(
                wrong,
                "has a rule for %s that no sampled item follows, so reads by that key may find nothing; CHECK VIEW shows what it expects");
        warn(
                table.primaryKey().stream()
                        .filter(key ->
                                !wrong.contains(key) && members.stream().anyMatch(item -> expected(item, key) != null))
                        .toList(),
                "has a rule for %s that some sampled items break, so reads by that key miss them; CHECK VIEW lists them");
    }

    /** Refuses to remove a key from all members only because its rule reads an attribute that none of them has. */
    void ofRepair(Position position) {
        for (String key : contradicted().filter(entity.repaired()::contains).toList()) {
            entity.sourcesOf(key)
                    .filter(input ->
                            !Entity.isPiece(input) && members.stream().allMatch(item -> item.get(input) == null))
                    .filter(input -> members.stream()
                            .allMatch(item -> item.get(key) == null || !Truth.isKnown(expected(item, key))))
                    .findFirst()
                    .ifPresent(input -> {
                        throw BindingRefusals.invalid(
                                "the rule for " + key + " reads " + TypeName.quoted(input)
                                        + ", which no sampled item has, so the repair would remove that key from all; correct the rule"
                                        + " (text stands in single quotes), or remove the key with UPDATE",
                                position);
                    });
        }
    }

    /** The keys that sampled members have, and none of them as its rule says. */
    private Stream<String> contradicted() {
        return entity.keys().stream().filter(key -> {
            List<Item> keyed =
                    members.stream().filter(item -> item.get(key) != null).toList();
            return keyed.size() >= LEAST_MEMBERS && keyed.stream().allMatch(item -> expected(item, key) != null);
        });
    }

    /** Returns null if the item follows the rule, or if the rule cannot be computed for it. */
    private @Nullable AttributeValue expected(Item item, String key) {
        return expected.computeIfAbsent(item, this::expected).get(key);
    }

    private Map<String, AttributeValue> expected(Item item) {
        try {
            return entity.expected(item, Arguments.planning());
        } catch (QueryException ofItsValues) {
            return Map.of();
        }
    }

    void ofUpdate(List<String> assigned) {
        warn(
                unexplained(assigned),
                "has no rule for the index key %s, so the write leaves it as it is, and it may be stale; state how the application makes it");
    }

    void ofInsert(List<String> carried) {
        List<String> given = carried.stream().map(entity::holderOf).toList();
        List<String> keys = unexplained(given);
        warn(
                keys,
                "has no rule for the index key %s, so the new item is not in that index; state how the application makes it");
        if (members.size() >= LEAST_MEMBERS) {
            warn(
                    members.get(0).attributes().keySet().stream()
                            .filter(name -> members.stream().allMatch(item -> Truth.isKnown(item.get(name))))
                            .filter(name -> !given.contains(name) && !keys.contains(name) && !isFilled(name))
                            .sorted()
                            .toList(),
                    "gives the new item no %s, which every sampled item of its entity has, so the application may be unable to read it;"
                            + " give a value, or add a rule with DEFAULT");
        }
    }

    private boolean isFilled(String attribute) {
        return entity.makes(attribute)
                || entity.rules().defaults().containsKey(attribute)
                || table.column(attribute).isPresent()
                || Hidden.isName(attribute);
    }

    /** The index keys that a rule calls unexplained, and those that members have and the view neither shows nor makes. */
    private List<String> unexplained(List<String> written) {
        Stream<String> unshown = table.definition().indexes().stream()
                .flatMap(index -> index.key().attributes().stream())
                .map(KeyAttribute::name)
                .filter(key -> !Hidden.isName(key) && !entity.makes(key) && !entity.shows(key))
                .filter(key -> !table.definition().key().contains(key)
                        && members.stream().anyMatch(item -> item.get(key) != null));
        return Stream.concat(entity.rules().unexplained().stream(), unshown)
                .filter(key -> !written.contains(key))
                .distinct()
                .toList();
    }

    private void warn(List<String> attributes, String text) {
        if (!attributes.isEmpty()) {
            binding.warnings()
                    .add(new Execution.Warning(
                            Execution.Warning.VIEW_AFFECTED,
                            "the view " + entity.rules().view() + " "
                                    + text.replace("%s", String.join(", ", attributes))));
        }
    }
}
