package io.partita.engine.api.gate;

import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.packed.PackedBytes;
import io.partita.engine.api.packed.UnpackedKey;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.RowLayout;
import io.partita.engine.api.table.SchemaEncoding;
import io.partita.engine.api.table.TableDefinition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the indexes whose keys are exactly the values of unique constraints, so that their entries can stand for guards. Data directories
 * lack those guards. So a later release may accept more indexes here, but never fewer.
 */
public final class UniqueIndexes {
    /** The member of a unique constraint whose rows queries find by their guards. */
    public static final String UNINDEXED = "unindexed";

    /** The types of text that a guard has as the row does. It has times and text without case in another form. */
    private static final Pattern EXACT_TEXT =
            Pattern.compile("(S|STRING|TEXT|CLOB|UUID|(BP|VAR|NVAR|LONGVAR)?CHAR|CHARACTER( VARYING)?)( ?\\(.*)?");

    private static final Pattern BARE_NAME = Pattern.compile("[A-Za-z_]\\w*");

    private UniqueIndexes() {}

    /** The ids of the constraints that an index can serve. It has to be ordered. */
    public static List<AttributeValue> servedBy(TableDefinition table, IndexDefinition index) {
        KeySchema key = index.key();
        return !isFit(table, index)
                ? List.of()
                : uniques(table.rules())
                        .filter(unique -> isKeyOf(unique, key, table))
                        .map(unique -> unique.get("id"))
                        .toList();
    }

    static boolean isFit(TableDefinition table, IndexDefinition index) {
        return index.isGlobal()
                && index.key().ordered()
                && index.key().partitions().size() == 1
                && table.takesAnyIndexKeys();
    }

    /** The id and the values in the partition key of a guard. There are none if it has a document, or is so long that it ends in a digest. */
    public static List<AttributeValue> unpack(AttributeValue guard) {
        return guard instanceof AttributeValue.BinaryValue packed && packed.bytes().length < PackedBytes.LIMIT
                ? UnpackedKey.of(packed)
                : List.of();
    }

    /**
     * The key attributes of the entries that stand for a guard. Returns null if the guard is stored, as when the value of a plain column is
     * NULL, or has a type for which the index has no entry.
     *
     * @param guard as {@link #unpack} gives it
     */
    public static @Nullable List<AttributeValue> keyOf(
            KeySchema index, List<AttributeValue> guard, Map<String, Integer> packedCounts) {
        List<AttributeValue> values = new ArrayList<>();
        int next = 1;
        for (KeySchema.KeyAttribute attribute : index.attributes()) {
            int end = next + packedCounts.getOrDefault(attribute.name(), 1);
            if (end > guard.size()) {
                return null;
            }
            AttributeValue value = packedCounts.containsKey(attribute.name())
                    ? PackedBytes.ofScalars(guard.subList(next, end))
                    : guard.get(next);
            if (value.type() != attribute.type()) {
                return null;
            }
            values.add(value);
            next = end;
        }
        return next < guard.size() ? null : values;
    }

    /**
     * A digest of where the guards of the {@link #UNINDEXED} constraints of a table are; empty if it has none. A snapshot has it among its
     * {@link RowLayout layouts}, so the formula must stay.
     */
    public static OptionalLong layoutOfGuards(TableDefinition table) {
        String ids = uniques(table.rules())
                .filter(unique -> unique.containsKey(UNINDEXED))
                .map(unique ->
                        ((AttributeValue.NumberValue) unique.get("id")).value().intValue() + " ")
                .collect(Collectors.joining());
        return !ids.isEmpty() && table.rules().get("guards") instanceof AttributeValue.StringValue guards
                ? OptionalLong.of(RowLayout.digest(ids + guards.value()))
                : OptionalLong.empty();
    }

    /** How many values each hidden attribute of the indexes of a table packs. */
    public static Map<String, Integer> packedCounts(TableDefinition table) {
        Map<String, Integer> counts = new HashMap<>();
        packedKeys(table)
                .forEach((name, key) ->
                        counts.put(name, elements(key.get("parts")).size()));
        return counts;
    }

    /** By attribute. Those of the primary key are left out, because the gate cannot make them agree with the columns. */
    private static Map<String, Map<String, AttributeValue>> packedKeys(TableDefinition table) {
        Map<String, Map<String, AttributeValue>> keys = new HashMap<>();
        documents(table.rules().get("packed")).forEach(key -> {
            if (key.get("attribute") instanceof AttributeValue.StringValue name
                    && !table.key().contains(name.value())) {
                keys.putIfAbsent(name.value(), key);
            }
        });
        return keys;
    }

    /** Whether a table has the constraint of an id, and keeps it after a change that is under way. */
    public static boolean keeps(TableDefinition table, AttributeValue id) {
        return Stream.of(table.rules(), rulesAfterChange(table))
                .allMatch(rules -> documents(rules.get("constraints")).anyMatch(each -> id.equals(each.get("id"))));
    }

    private static Map<String, AttributeValue> rulesAfterChange(TableDefinition table) {
        try {
            return table.rules().get("change") instanceof AttributeValue.MapValue change
                    ? SchemaEncoding.decode(new StoredMap(change.entries()).value("schema"))
                            .rules()
                    : table.rules();
        } catch (IllegalArgumentException | ArithmeticException | StoreException damaged) {
            return table.rules();
        }
    }

    /** The unique constraints that have guards. A client can store any document as rules. */
    private static Stream<Map<String, AttributeValue>> uniques(Map<String, AttributeValue> rules) {
        return documents(rules.get("constraints"))
                .filter(each -> AttributeValue.of("unique").equals(each.get("kind"))
                        && each.get("id") instanceof AttributeValue.NumberValue id
                        && id.value().signum() > 0);
    }

    static Stream<Map<String, AttributeValue>> documents(@Nullable AttributeValue list) {
        return elements(list).stream()
                .flatMap(each ->
                        each instanceof AttributeValue.MapValue map ? Stream.of(map.entries()) : Stream.empty());
    }

    private static List<AttributeValue> elements(@Nullable AttributeValue value) {
        return value instanceof AttributeValue.ListValue list ? list.elements() : List.of();
    }

    /** Whether guards have the values of a column as its rows do. */
    public static boolean isExact(ColumnDefinition column) {
        return column.type() == AttributeType.N
                || column.type() == AttributeType.B
                || (column.type() == AttributeType.S
                        && EXACT_TEXT.matcher(column.typeName()).matches());
    }

    static boolean isExactColumn(TableDefinition table, KeySchema.KeyAttribute attribute) {
        return table.columns().stream()
                .anyMatch(column ->
                        column.name().equals(attribute.name()) && column.type() == attribute.type() && isExact(column));
    }

    /** Whether the attributes of a key hold the parts of a constraint in their order, and the first has its condition. */
    private static boolean isKeyOf(Map<String, AttributeValue> unique, KeySchema key, TableDefinition table) {
        Map<String, Map<String, AttributeValue>> packedKeys = packedKeys(table);
        Iterator<AttributeValue> parts = elements(unique.get("parts")).iterator();
        AttributeValue condition = unique.get("condition");
        for (KeySchema.KeyAttribute attribute : key.attributes()) {
            Map<String, AttributeValue> packed = packedKeys.getOrDefault(attribute.name(), Map.of());
            boolean holdsParts = packed.isEmpty()
                    ? isExactColumn(table, attribute) && parts.hasNext() && isNameOf(attribute.name(), parts.next())
                    : goesOnWith(parts, elements(packed.get("parts")));
            if (!holdsParts || !Objects.equals(condition, packed.get("condition"))) {
                return false;
            }
            condition = null;
        }
        return !parts.hasNext();
    }

    private static boolean goesOnWith(Iterator<AttributeValue> parts, List<AttributeValue> expected) {
        for (AttributeValue part : expected) {
            if (!parts.hasNext() || !parts.next().equals(part)) {
                return false;
            }
        }
        return !expected.isEmpty();
    }

    private static boolean isNameOf(String column, AttributeValue sql) {
        return sql.equals(AttributeValue.of("\"" + column.replace("\"", "\"\"") + "\""))
                || (sql.equals(AttributeValue.of(column))
                        && BARE_NAME.matcher(column).matches());
    }
}
