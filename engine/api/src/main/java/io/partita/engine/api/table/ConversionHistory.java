package io.partita.engine.api.table;

import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.ItemSize;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * All conversions that a table has had. Their number is its generation, and each stored item has the generation in which it was written.
 * None is ever forgotten, so an item of any age can be read: in a partition that moves, a late index entry, a snapshot or an archive.
 */
public record ConversionHistory(List<Dated> all) {

    public static final ConversionHistory NONE = new ConversionHistory(List.of());

    /** Each copy of the catalog has them, so later changes have to rewrite the items instead. */
    private static final int MOST_BYTES = 64 << 10;

    /** A conversion, and when it was made. */
    public record Dated(Conversion conversion, Instant time) {}

    public ConversionHistory {
        all = List.copyOf(all);
    }

    public int generation() {
        return all.size();
    }

    public ConversionHistory and(Conversion next, Instant time) {
        return new ConversionHistory(
                Stream.concat(all.stream(), Stream.of(new Dated(next, time))).toList());
    }

    public boolean areTooLarge() {
        return ItemSize.of(encode()) > MOST_BYTES;
    }

    /** Those that had been made at a time. */
    public ConversionHistory until(Instant time) {
        return new ConversionHistory(
                all.stream().takeWhile(each -> !each.time().isAfter(time)).toList());
    }

    /** Returns an index of an earlier generation as it is in this one. */
    public IndexDefinition apply(IndexDefinition index, int generation) {
        IndexDefinition converted = index;
        for (Dated step : after(generation)) {
            converted = step.conversion().apply(converted);
        }
        return converted;
    }

    /** The name that an attribute had in an earlier generation. */
    public String nameIn(int generation, String attribute) {
        String name = attribute;
        for (int step = generation() - 1; step >= generation; step--) {
            name = all.get(step).conversion().formerName(name);
        }
        return name;
    }

    /** Whether a key had its present names in an earlier generation. */
    public boolean hasKept(KeySchema key, int generation) {
        return key.attributes().stream()
                .allMatch(each -> nameIn(generation, each.name()).equals(each.name()));
    }

    /** Those that follow a generation. */
    public List<Dated> after(int generation) {
        return all.subList(generation, generation());
    }

    public AttributeValue encode() {
        return AttributeValue.of(all.stream()
                .<AttributeValue>map(each -> AttributeValue.of(new TreeMap<>(Map.of(
                        "change", each.conversion().encode(),
                        "micros", AttributeValue.of(ChronoUnit.MICROS.between(Instant.EPOCH, each.time()))))))
                .toList());
    }

    public static ConversionHistory decode(List<StoredMap> documents) {
        return new ConversionHistory(documents.stream()
                .map(each -> new Dated(
                        Conversion.decode(each.document("change")),
                        Instant.EPOCH.plus(each.number("micros"), ChronoUnit.MICROS)))
                .toList());
    }
}
