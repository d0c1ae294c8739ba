package io.partita.planner.statements.inspect.entity;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.planner.catalog.sample.InferredTypes;
import io.partita.planner.values.expression.Truth;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Which items belong to one entity, and how its keys seem to be made. */
final class EntityGuess {
    /** The other items break the rule. Often their index keys are outdated. */
    static final double AGREEMENT = 0.7;

    /** The share of the items for which a condition has to say rightly whether they have a key. */
    private static final double GUARD_AGREEMENT = 0.9;

    private static final int EXAMPLES = 5;

    final List<Item> items;

    /** The attributes that name the entity, with their values. */
    final Map<String, String> kinds = new TreeMap<>();

    final List<KeyTemplate> templates = new ArrayList<>();

    /** The values that only keys hold, with the words that their columns are named after. */
    final Map<PartSource, String> pieces = new LinkedHashMap<>();

    /** The index keys that no rule makes of the attributes alone. */
    final Set<String> unexplained = new TreeSet<>();

    /** The choices that the sample does not settle. */
    final Set<String> doubts = new LinkedHashSet<>();

    private final EntitySample sample;

    EntityGuess(EntitySample sample, List<Item> items) {
        this.sample = sample;
        this.items = items;
        InferredTypes.of(items).keySet().stream().filter(sample::mayNameKind).forEach(name -> {
            List<AttributeValue> values = items.stream()
                    .map(item -> item.get(name))
                    .filter(Truth::isKnown)
                    .toList();
            if (EntitySample.areMost(values.size(), items.size())
                    && values.get(0) instanceof AttributeValue.StringValue text
                    && values.stream().allMatch(text::equals)) {
                kinds.put(name, text.value());
            }
        });
        sample.keys().stream()
                .filter(key -> !kinds.containsKey(key.attribute()))
                .forEach(this::explain);
    }

    Stream<KeyTemplate> ofPrimaryKey() {
        return templates.stream()
                .filter(each -> sample.table.key().contains(each.key().attribute()));
    }

    boolean hasLabels(Item item) {
        return ofPrimaryKey().allMatch(each -> each.hasLabels(item));
    }

    boolean isMember(Item item) {
        return isMember(item, name -> false);
    }

    /** @param mayLack whether a member may be without an attribute that names the entity */
    boolean isMember(Item item, Predicate<String> mayLack) {
        return hasLabels(item)
                && kinds.entrySet().stream()
                        .allMatch(kind -> Truth.isKnown(item.get(kind.getKey()))
                                ? AttributeValue.of(kind.getValue()).equals(item.get(kind.getKey()))
                                : mayLack.test(kind.getKey()));
    }

    /** Whether its view makes an attribute, and so need not show it. */
    boolean makes(String attribute) {
        return kinds.containsKey(attribute)
                || templates.stream().anyMatch(each -> each.key().attribute().equals(attribute));
    }

    private void explain(KeyText key) {
        String name = key.attribute();
        boolean isPrimary = sample.table.key().contains(name);
        List<Item> keyed = items.stream().filter(item -> item.get(name) != null).toList();
        List<Item> usual =
                keyed.stream()
                        .collect(Collectors.groupingBy(
                                item -> sample.parts(key, item).size()))
                        .values()
                        .stream()
                        .max(Comparator.comparingInt(List::size))
                        .orElse(List.of());
        if (usual.isEmpty() || (sample.isData(name) && !seemsComposed(key, usual))) {
            return;
        }
        Map<PartSource, String> own = new LinkedHashMap<>();
        KeyTemplate template = usual.size() < AGREEMENT * keyed.size()
                        || usual.get(0).get(name).type() == AttributeType.B
                ? null
                : guarded(new KeyTemplate(key, parts(key, usual, own), null), keyed.size());
        boolean isOnlyItself =
                template != null && !own.isEmpty() && template.labels().equals(List.of("", ""));
        if (template != null && !isOnlyItself) {
            templates.add(template);
            pieces.putAll(own);
        }
        if (!isPrimary && (template == null || !own.isEmpty()) && !(sample.isData(name) && isOnlyItself)) {
            unexplained.add(name);
        }
    }

    /** A key with a name of its own is data, unless it has parts. */
    private boolean seemsComposed(KeyText key, List<Item> usual) {
        Item first = usual.get(0);
        return sample.parts(key, first).size() > 1
                || PartCandidates.of(sample.parts(key, first).get(0), first, inputs(key, first), false)
                        .filter(source -> source.inputs().size() > 1)
                        .anyMatch(source -> agreeing(source, usual, column(key, usual, 0))
                                >= Math.max(2, AGREEMENT * usual.size()));
    }

    private List<PartSource> parts(KeyText key, List<Item> usual, Map<PartSource, String> own) {
        int count = sample.parts(key, usual.get(0)).size();
        List<PartSource> parts = new ArrayList<>();
        for (int place = 0; place < count; place++) {
            PartSource previous = place == 0 ? null : parts.get(place - 1);
            String word = previous != null && previous.isFixed() ? previous.label() : "";
            List<String> texts = column(key, usual, place);
            PartSource source = source(key, usual, texts, !word.isEmpty() && place == count - 1);
            if (source == null) {
                source = place == count - 1 && parts.stream().allMatch(PartSource::isFixed)
                        ? rest(key, parts, texts)
                        : PartSource.piece(key, place);
                word = source.label().isEmpty() ? word : source.label();
                own.put(source, word.isEmpty() ? key.attribute() + "_" + (place + 1) : word + "_id");
            }
            parts.add(source);
        }
        return parts;
    }

    private static PartSource rest(KeyText key, List<PartSource> fixed, List<String> texts) {
        String word = KeyText.wordBefore(texts.get(0));
        String label = texts.stream().allMatch(text -> text.startsWith(word)) ? word : "";
        String beginning =
                fixed.stream().map(part -> part.label() + key.separator()).collect(Collectors.joining());
        return PartSource.rest(key, beginning + label).after(label);
    }

    private List<String> column(KeyText key, List<Item> owners, int place) {
        return owners.stream().map(item -> sample.parts(key, item).get(place)).toList();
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
        Stream<PartSource> ofAttributes = IntStream.range(0, EXAMPLES)
                .map(example -> example * parts.size() / EXAMPLES)
                .distinct()
                .boxed()
                .flatMap(at ->
                        PartCandidates.of(parts.get(at), owners.get(at), inputs(key, owners.get(at)), isOfElectroDb));
        // One short value may be in two keys by chance.
        Stream<PartSource> ofKeys = isSame && first.length() <= 4 ? Stream.empty() : pieces.keySet().stream();
        Set<String> tried = new HashSet<>();
        List<PartSource> best = new ArrayList<>();
        long most = (long) Math.ceil(AGREEMENT * parts.size());
        for (PartSource candidate : Stream.concat(ofAttributes, ofKeys).toList()) {
            long agreeing =
                    tried.add(candidate.label() + " " + candidate.sql()) ? agreeing(candidate, owners, parts) : 0;
            if (agreeing > most) {
                most = agreeing;
                best.clear();
            }
            if (agreeing == most) {
                best.add(candidate);
            }
        }
        // A word that all keys have does not come from an attribute that some items lack.
        if (isSame && !endsAfterLabel && KeyText.isLabel(first) && (best.isEmpty() || most < parts.size())) {
            return PartSource.fixed(first);
        } else if (best.isEmpty()) {
            return null;
        }
        noteRivals(key, best);
        return best.get(0);
    }

    private void noteRivals(KeyText key, List<PartSource> alike) {
        PartSource chosen = alike.get(0);
        alike.stream()
                .filter(other -> other.inputs().size() == chosen.inputs().size()
                        && !other.inputs().equals(chosen.inputs()))
                .filter(other -> !pieces.containsKey(other)
                        && !isNamedBy(key, chosen.inputs().get(0)))
                .findFirst()
                .ifPresent(other -> doubts.add(key.attribute() + " may as well be made of " + other.sql()
                        + ", which equals " + chosen.sql() + " in the sample"));
    }

    private static long agreeing(PartSource source, List<Item> owners, List<String> parts) {
        return IntStream.range(0, parts.size())
                .filter(i -> parts.get(i).equals(source.of(owners.get(i))))
                .count();
    }

    /** Of two attributes with the same values, one that the key names comes first. */
    private List<String> inputs(KeyText key, Item item) {
        String text = String.valueOf(KeyText.text(item.get(key.attribute()))).toLowerCase(Locale.ROOT);
        List<String> earlier = sample.table.key().attributes().stream()
                .map(KeyAttribute::name)
                .takeWhile(name -> !name.equals(key.attribute()))
                .toList();
        return item.attributes().keySet().stream()
                .filter(name -> (sample.isData(name) || earlier.contains(name))
                        && !name.equals(key.attribute())
                        && !makes(name))
                .sorted(Comparator.<String, Boolean>comparing(name -> !isNamedBy(key, name))
                        .thenComparing(name ->
                                !text.contains(name.toLowerCase(Locale.ROOT).replaceFirst("_?id$", "")))
                        .thenComparing(name -> name))
                .toList();
    }

    /** Amplify calls a key {@code status#updatedAt}. */
    private static boolean isNamedBy(KeyText key, String attribute) {
        return Arrays.asList(key.attribute().split("[#,|]", -1)).contains(attribute);
    }

    /** The template with the condition under which items have its key. Returns null if few have it, and nothing tells which. */
    private @Nullable KeyTemplate guarded(KeyTemplate plain, int keyed) {
        if (keyed == items.size()) {
            return plain;
        }
        String name = plain.key().attribute();
        List<String> attributes = Stream.concat(plain.inputs(), InferredTypes.of(items).keySet().stream())
                .filter(each -> sample.isData(each) && !each.equals(name) && !makes(each))
                .distinct()
                .toList();
        KeyTemplate best = plain;
        long most = foretold(plain);
        for (KeyGuard guard : Stream.concat(
                        templates.stream().map(KeyTemplate::guard).filter(Objects::nonNull),
                        KeyGuard.candidates(attributes, plain.inputs().toList(), items, name))
                .toList()) {
            KeyTemplate candidate = new KeyTemplate(plain.key(), plain.parts(), guard);
            long foretold = foretold(candidate);
            if (foretold > most && foretold >= GUARD_AGREEMENT * items.size()) {
                best = candidate;
                most = foretold;
            }
        }
        return most < AGREEMENT * items.size() ? null : best;
    }

    /** For how many items a template says rightly whether they have its key. */
    private long foretold(KeyTemplate template) {
        return items.stream()
                .filter(item ->
                        (template.of(item) == null) == (item.get(template.key().attribute()) == null))
                .count();
    }
}
