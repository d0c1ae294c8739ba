package io.partita.engine.regions.definition;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.api.encoding.ValueEncoding;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.storage.key.KeyEncoding;
import java.util.Collections;
import java.util.Comparator;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The definition of a global table, in parts of which each has its last writer. So changes of different parts in
 * different regions are both kept, and all regions reach the same result in any order. Immutable.
 */
public record SharedDefinition(SortedMap<String, Part> parts) {
    public static final SharedDefinition EMPTY = new SharedDefinition(new TreeMap<>());

    private static final String MEMBER = "region/";

    /**
     * One part.
     *
     * @param counter how often it has changed
     * @param author the region that has changed it last
     * @param value null if it was removed
     */
    public record Part(
            long counter, String author, @Nullable AttributeValue value) {
        private static final Comparator<Part> ORDER =
                Comparator.comparingLong(Part::counter).thenComparing(Part::author);
    }

    public SharedDefinition {
        parts = Collections.unmodifiableSortedMap(new TreeMap<>(parts));
    }

    public @Nullable AttributeValue value(String name) {
        Part part = parts.get(name);
        return part == null ? null : part.value();
    }

    public SharedDefinition with(String name, @Nullable AttributeValue value, String author) {
        SortedMap<String, Part> next = new TreeMap<>(parts);
        next.compute(name, (same, old) -> new Part(old == null ? 1 : old.counter() + 1, author, value));
        return new SharedDefinition(next);
    }

    /** The same, but unchanged if the part has this value. */
    SharedDefinition withValue(String name, AttributeValue value, String author) {
        return value.equals(value(name)) ? this : with(name, value, author);
    }

    public SharedDefinition merged(SharedDefinition other) {
        SortedMap<String, Part> next = new TreeMap<>(parts);
        other.parts.forEach((name, part) -> next.merge(name, part, BinaryOperator.maxBy(Part.ORDER)));
        return new SharedDefinition(next);
    }

    /** The regions that have the table, each with its number. A region that joins again gets a new number. */
    public SortedMap<String, Long> members() {
        SortedMap<String, Long> members = numbers();
        members.values().removeIf(number -> number < 0);
        return members;
    }

    /** The part of a region that has left has the complement of its number, so that no other region gets it. */
    private SortedMap<String, Long> numbers() {
        SortedMap<String, Long> numbers = new TreeMap<>();
        parts.forEach((name, part) -> {
            if (isMember(name) && part.value() instanceof AttributeValue.NumberValue number) {
                numbers.put(name.substring(MEMBER.length()), number.value().longValue());
            }
        });
        return numbers;
    }

    static boolean isMember(String name) {
        return name.startsWith(MEMBER);
    }

    /** The highest number that a region has ever had. */
    public long lastNumber() {
        return numbers().values().stream()
                .mapToLong(number -> number < 0 ? ~number : number)
                .max()
                .orElse(-1);
    }

    /** It changes when a region leaves. */
    public long departures() {
        return parts.entrySet().stream()
                .filter(part -> isMember(part.getKey()))
                .mapToLong(part -> part.getValue().counter() / 2)
                .sum();
    }

    public SharedDefinition withMember(String region, long number, String author) {
        return members().containsKey(region) ? this : with(MEMBER + region, AttributeValue.of(number), author);
    }

    public SharedDefinition withoutMember(String region, String author) {
        Long number = members().get(region);
        return number == null ? this : with(MEMBER + region, AttributeValue.of(~number), author);
    }

    /** Whether another region has removed a region. */
    boolean wasRemoved(String region) {
        Part part = parts.get(MEMBER + region);
        return part != null && !members().containsKey(region) && !part.author().equals(region);
    }

    /** All that a region which has left still has to tell the others. */
    SharedDefinition membersOnly() {
        SortedMap<String, Part> next = new TreeMap<>(parts);
        next.keySet().removeIf(name -> !isMember(name));
        return new SharedDefinition(next);
    }

    /** Equal in two regions if they have the same changes. */
    public long digest() {
        ByteWriter writer = new ByteWriter(256);
        parts.forEach((name, part) -> writeHead(writer, name, part));
        return digest(writer);
    }

    static long digest(ByteWriter writer) {
        return KeyEncoding.hash(AttributeValue.of(writer.toByteArray()));
    }

    private static void writeHead(ByteWriter writer, String name, Part part) {
        writer.writeString(name);
        writer.writeVariable(part.counter());
        writer.writeString(part.author());
    }

    public void write(ByteWriter writer) {
        writer.writeVariable(parts.size());
        parts.forEach((name, part) -> {
            writeHead(writer, name, part);
            writer.writeByte(part.value() == null ? 0 : 1);
            if (part.value() != null) {
                ValueEncoding.write(writer, part.value());
            }
        });
    }

    public static SharedDefinition read(ByteReader reader) {
        SortedMap<String, Part> parts = new TreeMap<>();
        for (int left = reader.readCount(); left > 0; left--) {
            parts.put(
                    reader.readString(),
                    new Part(
                            reader.readVariableLong(),
                            reader.readString(),
                            reader.readFlag() ? ValueEncoding.read(reader) : null));
        }
        return new SharedDefinition(parts);
    }
}
