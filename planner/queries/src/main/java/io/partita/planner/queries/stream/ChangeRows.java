package io.partita.planner.queries.stream;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.packed.UnpackedKey;
import io.partita.engine.api.stream.StreamRecord;
import io.partita.planner.catalog.constraint.PackedKey;
import io.partita.planner.catalog.names.ChangeMembers;
import io.partita.planner.catalog.table.AlteredColumns;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableKeys;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Conversions;
import io.partita.planner.values.expression.StoredTimeText;
import io.partita.planner.values.row.Hidden;
import io.partita.planner.values.row.Tuple;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.Execution.Warning;
import io.partita.planner.values.type.SqlType;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Makes rows of the records of a table, and keeps the warnings about their attributes true. For one thread. */
final class ChangeRows {
    /** Bounds the work for tables whose attribute names are data. */
    private static final int MOST_NAMES = 10_000;

    private final SqlTable table;
    private final Execution execution;
    private final Map<String, List<String>> packedColumns;
    private final AlteredColumns altered;
    private final ChangeMembers members;
    private final Set<String> seen = new HashSet<>();
    private final Set<String> reported = new HashSet<>();

    ChangeRows(SqlTable table, Execution execution) {
        this.table = table;
        this.execution = execution;
        this.packedColumns = TableKeys.packedColumns(table);
        this.altered = AlteredColumns.of(table.definition());
        this.members = new ChangeMembers(table, false);
    }

    /** Whether a record may have changed more than hidden attributes. Only both images can show that it has not. */
    static boolean isVisible(StreamRecord record) {
        return record.oldImage() == null
                || record.newImage() == null
                || !Hidden.without(record.oldImage().attributes())
                        .equals(Hidden.without(record.newImage().attributes()));
    }

    Tuple of(StreamRecord record) {
        return new Tuple(
                AttributeValue.of(record.kind().name()),
                AttributeValue.of(StoredTimeText.of(record.time().atOffset(ZoneOffset.UTC))),
                keys(record),
                image(record.oldImage()),
                image(record.newImage()),
                AttributeValue.of(record.isExpiry()),
                AttributeValue.of(record.sequenceNumber()));
    }

    private AttributeValue keys(StreamRecord record) {
        Map<String, AttributeValue> keys =
                new LinkedHashMap<>(Hidden.without(record.keys().attributes()));
        packedColumns.forEach((attribute, columns) -> keys.putAll(unpacked(record, attribute, columns)));
        if (record.keys().get(PackedKey.ROW_ID) instanceof AttributeValue.BinaryValue id) {
            keys.put(ChangeMembers.ROW_ID, AttributeValue.of(HexFormat.of().formatHex(id.bytes())));
        }
        return AttributeValue.of(keys);
    }

    /** An image has the columns as they were written, but under the names of its time. A packed key may have lost their case. */
    private Map<String, AttributeValue> unpacked(StreamRecord record, String attribute, List<String> columns) {
        Item image = record.newImage() == null ? record.oldImage() : record.newImage();
        Map<String, AttributeValue> values = new LinkedHashMap<>();
        for (String column : columns) {
            if (image != null && image.get(column) != null && !altered.mayDiffer(column)) {
                values.put(column, image.get(column));
            }
        }
        if (values.size() < columns.size() && record.keys().get(attribute) instanceof AttributeValue.BinaryValue key) {
            List<AttributeValue> parts = UnpackedKey.of(key);
            for (int i = 0; i < Math.min(columns.size(), parts.size()); i++) {
                values.putIfAbsent(columns.get(i), typed(columns.get(i), parts.get(i)));
            }
        }
        return values;
    }

    /** A packed key has an instant as its local time in UTC. */
    private AttributeValue typed(String column, AttributeValue part) {
        if (table.column(column).orElseThrow().type() != SqlType.TIMESTAMPTZ) {
            return part;
        }
        try {
            return Conversions.convert(
                    part, SqlType.TIMESTAMPTZ, new Arguments(List.of(), Instant.EPOCH, ZoneOffset.UTC));
        } catch (QueryException writtenThroughTheProtocol) {
            return part;
        }
    }

    private AttributeValue image(@Nullable Item item) {
        if (item == null) {
            return AttributeValue.nullValue();
        }
        Map<String, AttributeValue> attributes = withCurrentNames(Hidden.without(item.attributes()));
        for (String name : attributes.keySet()) {
            if (seen.size() < MOST_NAMES && seen.add(name) && table.column(name).isEmpty()) {
                execution.withdraw(members.unknown(name));
            }
        }
        attributes.keySet().stream()
                .filter(name -> altered.mayDiffer(name) && reported.size() < MOST_NAMES && reported.add(name))
                .sorted()
                .forEach(name -> execution.warn(formerColumn(name)));
        return AttributeValue.of(attributes);
    }

    private Map<String, AttributeValue> withCurrentNames(Map<String, AttributeValue> recorded) {
        if (altered.successors().isEmpty()) {
            return recorded;
        }
        Map<String, AttributeValue> attributes = new LinkedHashMap<>();
        recorded.forEach((name, value) -> {
            String current = altered.currentName(table, name);
            attributes.put(recorded.containsKey(current) ? name : current, value);
        });
        return attributes;
    }

    private Warning formerColumn(String name) {
        return new Warning(
                Warning.FORMER_COLUMN,
                "column \"" + name + "\" of table \"" + table.name()
                        + (table.column(name).isEmpty()
                                ? "\" is gone, and earlier changes still show it"
                                : "\" was converted or replaced, and each change shows the value of its time"));
    }
}
