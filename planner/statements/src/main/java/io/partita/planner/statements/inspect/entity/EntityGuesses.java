package io.partita.planner.statements.inspect.entity;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.item.Item;
import io.partita.planner.catalog.sample.InferredTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The entities of a sample, the most frequent first. */
final class EntityGuesses {
    private static final int MOST_ENTITIES = 100;

    /** A group that is at most this part of another one may be that entity's items with odd keys. */
    private static final double ODD_SHARE = 0.25;

    private EntityGuesses() {}

    static List<EntityGuess> of(EntitySample sample) {
        List<EntityGuess> guesses = new ArrayList<>();
        for (List<Item> items : sample.entities().stream().limit(MOST_ENTITIES).toList()) {
            CallLimit.current().check();
            EntityGuess guess = new EntityGuess(sample, items);
            guesses.stream()
                    .filter(larger -> areOddItemsOf(guess, larger, sample))
                    .findFirst()
                    .ifPresentOrElse(
                            larger -> guesses.set(
                                    guesses.indexOf(larger),
                                    new EntityGuess(
                                            sample,
                                            Stream.concat(larger.items.stream(), items.stream())
                                                    .toList())),
                            () -> guesses.add(guess));
        }
        return guesses;
    }

    /** A value with a separator gives a key more parts, and an item may lack the name of its kind. It still has the labels and the attributes of its entity. */
    private static boolean areOddItemsOf(EntityGuess few, EntityGuess many, EntitySample sample) {
        Set<String> attributes = InferredTypes.of(few.items).keySet();
        return few.items.size() <= ODD_SHARE * many.items.size()
                && many.ofPrimaryKey().anyMatch(key -> !key.labels().get(0).isEmpty())
                && few.items.stream()
                        .allMatch(item -> many.isMember(
                                item,
                                name -> EntitySample.areMost(many.items.size(), many.items.size() + few.items.size())))
                && attributes.stream().anyMatch(sample::isData)
                && InferredTypes.of(many.items).keySet().containsAll(attributes);
    }
}
