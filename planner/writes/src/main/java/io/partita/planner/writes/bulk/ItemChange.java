package io.partita.planner.writes.bulk;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.queries.access.RowLog;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a write does to one item.
 *
 * @param before null for an insert
 * @param after null for a delete
 * @param inputs the attributes that have decided on an update and on its values
 * @param keyInputs those of them that a view has made keys of, so that the old keys are right only while they stay
 * @param versions the attributes that a rule of a view counts up. An undo counts them up too, so that no writer meets a version twice
 */
record ItemChange(
        @Nullable Item before, @Nullable Item after, Set<String> inputs, Set<String> keyInputs, Set<String> versions) {
    private static final AttributeValue OF_KEY = AttributeValue.of(true);
    private static final AttributeValue OF_VERSION = AttributeValue.of(1);

    ItemChange(@Nullable Item before, @Nullable Item after, Set<String> inputs) {
        this(before, after, inputs, Set.of(), Set.of());
    }

    enum Kind {
        DELETE,
        UPDATE,
        INSERT
    }

    /** A change takes this many images of a {@link RowLog}: before, after, and the names of the inputs. */
    private static final int IMAGES = 3;

    Kind kind() {
        return before == null ? Kind.INSERT : after == null ? Kind.DELETE : Kind.UPDATE;
    }

    /** An image with the key by which the change finds its item. */
    Item row() {
        return Objects.requireNonNullElse(before, after);
    }

    /** The attributes whose values differ. */
    Set<String> changed() {
        return differing(before, after);
    }

    static Set<String> differing(@Nullable Item one, @Nullable Item other) {
        Item first = Objects.requireNonNullElse(one, Item.EMPTY);
        Item second = Objects.requireNonNullElse(other, Item.EMPTY);
        return Stream.of(first, second)
                .flatMap(item -> item.attributes().keySet().stream())
                .filter(name -> !Objects.equals(first.get(name), second.get(name)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The attributes that have to be as they were for the change to be right. */
    Set<String> watched() {
        Set<String> watched = changed();
        watched.addAll(inputs);
        return watched;
    }

    ItemChange reversed() {
        return new ItemChange(after, before, keyInputs);
    }

    /** The change of an undo. It has no values for the versions. */
    ItemChange undoing() {
        return versions.isEmpty()
                ? reversed()
                : new ItemChange(withoutVersions(after), withoutVersions(before), keyInputs, Set.of(), versions);
    }

    private Item withoutVersions(Item item) {
        return part(item, Sets.difference(item.attributes().keySet(), versions));
    }

    /** The versions that the write has to count up by itself. */
    Stream<String> advanced() {
        return versions.stream().filter(name -> after.get(name) == null).sorted();
    }

    /** Returns the change that takes this one back, given the item that it has really replaced. */
    ItemChange restoring(Item replaced) {
        if (after == null) {
            return new ItemChange(null, replaced, Set.of());
        }
        Set<String> written = changed();
        Map<String, AttributeValue> attributes = new TreeMap<>(after.attributes());
        attributes.keySet().removeAll(written);
        attributes.putAll(part(replaced, written).attributes());
        return new ItemChange(after, Item.of(attributes), Set.of());
    }

    /** The change without the attributes that an update neither reads nor writes. */
    ItemChange reduced(SqlTable table) {
        Set<String> kept = watched();
        kept.addAll(table.primaryKey());
        table.definition().key().attributes().forEach(key -> kept.add(key.name()));
        return kind() == Kind.UPDATE
                ? new ItemChange(part(before, kept), part(after, kept), inputs, keyInputs, versions)
                : new ItemChange(before, after, Set.of());
    }

    static Item part(Item item, Set<String> names) {
        Map<String, AttributeValue> attributes = new TreeMap<>(item.attributes());
        attributes.keySet().retainAll(names);
        return Item.of(attributes);
    }

    List<RowLog.Image> images() {
        Map<String, AttributeValue> marks = new TreeMap<>();
        inputs.forEach(name -> marks.put(name, keyInputs.contains(name) ? OF_KEY : AttributeValue.nullValue()));
        versions.forEach(name -> marks.put(name, OF_VERSION));
        Item names = Item.of(marks);
        return Stream.of(before, after, names)
                .map(item -> new RowLog.Image("", Objects.requireNonNullElse(item, Item.EMPTY), item != null))
                .toList();
    }

    static List<ItemChange> of(List<RowLog.Image> images) {
        return Lists.partition(images, IMAGES).stream()
                .map(each -> new ItemChange(
                        item(each.get(0)),
                        item(each.get(1)),
                        each.get(2).item().attributes().keySet(),
                        marked(each.get(2), OF_KEY),
                        marked(each.get(2), OF_VERSION)))
                .toList();
    }

    private static Set<String> marked(RowLog.Image names, AttributeValue mark) {
        return Maps.filterValues(names.item().attributes(), mark::equals).keySet();
    }

    private static @Nullable Item item(RowLog.Image image) {
        return image.exists() ? image.item() : null;
    }
}
