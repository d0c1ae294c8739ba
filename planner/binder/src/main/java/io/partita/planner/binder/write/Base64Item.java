package io.partita.planner.binder.write;

import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.parser.syntax.Position;
import io.partita.planner.binder.context.BindingRefusals;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;

/**
 * An item as the Base64 of its {@link ItemEncoding}, for a {@link StoredInsert}. That takes at most 2.3 characters for each byte of the
 * item's size, so every item fits into a statement, which its literal may not.
 */
public final class Base64Item {
    private Base64Item() {}

    /** Equal items have the same text. */
    public static String encode(Map<String, AttributeValue> item) {
        return Base64.getEncoder().encodeToString(ItemEncoding.encode(Item.of(sorted(item))));
    }

    static AttributeValue decode(String text, Position position) {
        try {
            return AttributeValue.of(
                    ItemEncoding.decode(Base64.getDecoder().decode(text)).attributes());
        } catch (IllegalArgumentException | StoreException damaged) {
            throw BindingRefusals.invalid(
                    "this text is not an item that a dump has encoded; write a map, or make the dump again", position);
        }
    }

    private static Map<String, AttributeValue> sorted(Map<String, AttributeValue> entries) {
        Map<String, AttributeValue> sorted = new TreeMap<>();
        entries.forEach((name, value) -> sorted.put(name, sorted(value)));
        return sorted;
    }

    private static AttributeValue sorted(AttributeValue value) {
        if (value instanceof AttributeValue.MapValue map) {
            return AttributeValue.of(sorted(map.entries()));
        } else if (value instanceof AttributeValue.ListValue list) {
            return AttributeValue.of(
                    list.elements().stream().map(Base64Item::sorted).toList());
        } else if (value instanceof AttributeValue.StringSetValue set) {
            return AttributeValue.StringSetValue.of(
                    set.elements().stream().sorted().toList());
        } else if (value instanceof AttributeValue.NumberSetValue set) {
            return AttributeValue.NumberSetValue.of(
                    set.elements().stream().sorted().toList());
        } else if (value instanceof AttributeValue.BinarySetValue set) {
            return AttributeValue.BinarySetValue.of(set.elements().stream()
                    .sorted(Comparator.comparing(AttributeValue.BinaryValue::bytes, Arrays::compare))
                    .toList());
        }
        return value;
    }
}
