package io.partita.planner.execute.inspect.entity;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.planner.model.catalog.InferredTypes;
import io.partita.planner.model.expression.Truth;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** How the keys of one entity seem to be made. */
final class EntityGuess {
    /** The other items count as left out. Often their index keys are outdated. */
    private static final double AGREEMENT = 0.7;

    private static final int EXAMPLES = 5;

    final List<Item> items;

    /** The attributes that name the entity, with their values. */
    final Map<String, String> kinds = new TreeMap<>();

    final List<Template> templates = new ArrayList<>();

    /** The values that only keys hold, with the words that their columns are named after. */
    final Map<PartSource, String> pieces = new LinkedHashMap<>();

    private final EntitySample sample;

    /**
     * The parts of one key.
     *
     * @param guard the attribute without which an item has no such key, or null if all items have one
     */
    record Template(
            KeyText key, List<PartSource> parts, @Nullable String guard) {
        boolean holds(Item item) {
            if (guard != null && !Truth.isKnown(item.get(guard))) {
                return true;
            }
            List<@Nullable String> texts =
                    parts.stream().map(part -> part.of(item)).toList();
            return texts.stream().allMatch(Objects::nonNull)
                    && String.join(key.separator(), texts).equals(KeyText.text(item.get(key.attribute())));
        }
    }

    EntityGuess(EntitySample sample, List<Item> items) {
        this.sample = sample;
        this.items = items;
        items.get(0).attributes().forEach((name, value) -> {
            if (EntitySample.mayNameKind(name)
                    && value instanceof AttributeValue.StringValue text
                    && items.stream().allMatch(item -> value.equals(item.get(name)))) {
                kinds.put(name, text.value());
            }
        });
        sample.keys().stream()
                .filter(key -> !kinds.containsKey(key.attribute()))
                .forEach(this::explain);
        KeyText partition = sample.keys().iterator().next();
        boolean hasOnlyConstants =
                templates.stream().flatMap(each -> each.parts().stream()).allMatch(part -> part.attribute() == null);
        if (hasOnlyConstants
                && !templates.isEmpty()
                && !makes(partition.attribute())
                && sample.table.key().partition().type() == AttributeType.S) {
            // A view without any equation would take no writes.
            PartSource whole = PartSource.whole(partition);
            templates.add(new Template(partition, List.of(whole), null));
            pieces.put(whole, "id");
        }
    }

    boolean selects(Item item) {
        return kinds.entrySet().stream()
                        .allMatch(kind -> AttributeValue.of(kind.getValue()).equals(item.get(kind.getKey())))
                && templates.stream().allMatch(each -> each.holds(item));
    }

    /** Whether its view makes an attribute, and so need not show it. */
    boolean makes(String attribute) {
        return kinds.containsKey(attribute)
                || templates.stream().anyMatch(each -> each.key().attribute().equals(attribute));
    }

    private void explain(KeyText key) {
        List<Item> keyed =
                items.stream().filter(item -> item.get(key.attribute()) != null).toList();
        List<Item> usual =
                keyed.stream()
                        .collect(Collectors.groupingBy(
                                item -> sample.parts(key, item).size()))
                        .values()
                        .stream()
                        .max(Comparator.comparingInt(List::size))
                        .orElse(List.of());
        if (usual.isEmpty()
                || usual.size() < AGREEMENT * keyed.size()
                || usual.get(0).get(key.attribute()).type() == AttributeType.B) {
            return;
        }
        List<List<String>> texts =
                usual.stream().map(item -> sample.parts(key, item)).toList();
        int count = texts.get(0).size();
        if (count == 1 && sample.isData(key.attribute())) {
            return;
        }
        List<PartSource> parts = new ArrayList<>();
        Map<PartSource, String> own = new LinkedHashMap<>();
        for (int place = 0; place < count; place++) {
            PartSource previous = place == 0 ? null : parts.get(place - 1);
            String word = previous != null && previous.attribute() == null ? previous.label() : "";
            PartSource source = source(key, usual, column(texts, place), !word.isEmpty() && place == count - 1);
            if (source == null) {
                source = PartSource.piece(key, place);
                own.put(source, word.isEmpty() ? key.attribute() + "_" + (place + 1) : word + "_id");
            }
            parts.add(source);
        }
        String guard = keyed.size() == items.size() ? null : guard(key, parts);
        if (own.isEmpty() ? guard != null || keyed.size() == items.size() : count > 1 && keyed.size() == items.size()) {
            templates.add(new Template(key, parts, guard));
            pieces.putAll(own);
        }
    }

    private static List<String> column(List<List<String>> texts, int place) {
        return texts.stream().map(parts -> parts.get(place)).toList();
    }

    /** Returns null if nothing but the key has a part. The last part after a label is a value, even if the sample has only one. */
    private @Nullable PartSource source(KeyText key, List<Item> owners, List<String> parts, boolean endsAfterLabel) {
        String first = parts.get(0);
        boolean isOfElectroDb = kinds.containsKey("__edb_e__");
        boolean isSame = parts.stream().allMatch(first::equals);
        if (isSame
                && (first.isEmpty()
                        || (isOfElectroDb
                                && first.matches("(?i)\\$.*|"
                                        + Pattern.quote(kinds.get("__edb_e__") + "_" + kinds.get("__edb_v__")))))) {
            return PartSource.fixed(first);
        }
        Stream<PartSource> ofAttributes = IntStream.range(0, Math.min(EXAMPLES, parts.size()))
                .boxed()
                .flatMap(example -> inputs(key, owners.get(example))
                        .flatMap(name ->
                                PartSource.candidates(parts.get(example), owners.get(example), name, isOfElectroDb)));
        // One short value may be in two keys by chance.
        Stream<PartSource> ofKeys = isSame && first.length() <= 4 ? Stream.empty() : pieces.keySet().stream();
        PartSource best = null;
        long most = (long) Math.ceil(AGREEMENT * parts.size()) - 1;
        for (PartSource candidate : Stream.concat(ofAttributes, ofKeys).toList()) {
            long agreeing = IntStream.range(0, parts.size())
                    .filter(i -> parts.get(i).equals(candidate.of(owners.get(i))))
                    .count();
            if (agreeing > most) {
                most = agreeing;
                best = candidate;
            }
        }
        return best == null && isSame && !endsAfterLabel && KeyText.isLabel(first) ? PartSource.fixed(first) : best;
    }

    /** Of two attributes with the same values, one that the key names comes first. */
    private Stream<String> inputs(KeyText key, Item item) {
        String text = String.valueOf(KeyText.text(item.get(key.attribute()))).toLowerCase(Locale.ROOT);
        List<String> earlier = sample.table.key().attributes().stream()
                .map(KeyAttribute::name)
                .takeWhile(name -> !name.equals(key.attribute()))
                .toList();
        return item.attributes().keySet().stream()
                .filter(name -> (sample.isData(name) || earlier.contains(name))
                        && !name.equals(key.attribute())
                        && !makes(name))
                .sorted(Comparator.<String, Boolean>comparing(name ->
                                !text.contains(name.toLowerCase(Locale.ROOT).replaceFirst("_?id$", "")))
                        .thenComparing(name -> name));
    }

    /** The attribute that exactly those items have that are in a sparse index, or null. */
    private @Nullable String guard(KeyText key, List<PartSource> parts) {
        Stream<String> likely = Stream.concat(
                        templates.stream().map(Template::guard), parts.stream().map(PartSource::attribute))
                .filter(Objects::nonNull);
        return Stream.concat(
                        likely,
                        InferredTypes.of(items).keySet().stream()
                                .filter(name -> sample.isData(name) && !name.equals(key.attribute())))
                .filter(name -> items.stream()
                        .allMatch(item -> Truth.isKnown(item.get(name)) == (item.get(key.attribute()) != null)))
                .findFirst()
                .orElse(null);
    }
}
