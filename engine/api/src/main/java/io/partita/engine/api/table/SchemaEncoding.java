package io.partita.engine.api.table;

import io.partita.engine.api.digest.Digests;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.BooleanValue;
import io.partita.engine.api.item.AttributeValue.ListValue;
import io.partita.engine.api.item.AttributeValue.MapValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.engine.api.table.ColumnDefinition.Nullability;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A schema record as a document, which is the same in the catalog, in requests and in the system table. Equal schemas
 * give equal documents. A member that is not set is left out, so a release can add members without changing old records.
 * A reader refuses a member that it does not know: it might be a constraint, and the next ALTER TABLE would drop it.
 */
public final class SchemaEncoding {

    private static final String COLUMNS = "columns";
    private static final String OPTIONS = "options";
    private static final String COMMENT = "comment";
    private static final String RULES = "rules";
    private static final String NAME = "name";
    private static final String TYPE = "type";
    private static final String TYPE_NAME = "typeName";
    private static final String NULLABILITY = "nullability";
    private static final String DEFAULT = "default";
    private static final String SEQUENCE = "sequence";
    private static final String ALWAYS = "always";

    private static final Set<String> OF_SCHEMA = Set.of(COLUMNS, OPTIONS, COMMENT, RULES);
    private static final Set<String> OF_COLUMN =
            Set.of(NAME, TYPE, TYPE_NAME, NULLABILITY, DEFAULT, SEQUENCE, ALWAYS, COMMENT);

    private SchemaEncoding() {}

    public static AttributeValue encode(TableSchema schema) {
        Map<String, AttributeValue> options = new TreeMap<>();
        schema.options().forEach((name, value) -> options.put(name, AttributeValue.of(value)));
        Map<String, AttributeValue> document = new TreeMap<>();
        document.put(
                COLUMNS,
                AttributeValue.of(
                        schema.columns().stream().map(SchemaEncoding::encode).toList()));
        document.put(OPTIONS, AttributeValue.of(options));
        put(document, COMMENT, schema.comment());
        if (!schema.rules().isEmpty()) {
            document.put(RULES, AttributeValue.of(new TreeMap<>(schema.rules())));
        }
        return AttributeValue.of(document);
    }

    private static AttributeValue encode(ColumnDefinition column) {
        Map<String, AttributeValue> document = new TreeMap<>();
        put(document, NAME, column.name());
        put(document, TYPE, column.type().name());
        put(document, TYPE_NAME, column.typeName());
        put(document, NULLABILITY, column.nullability().name());
        put(document, COMMENT, column.comment());
        if (column.byDefault() instanceof ColumnDefault.Value value) {
            put(document, DEFAULT, value.expression());
        } else if (column.byDefault() instanceof ColumnDefault.Identity identity) {
            put(document, SEQUENCE, identity.sequence());
            document.put(ALWAYS, AttributeValue.of(identity.always()));
        }
        return AttributeValue.of(document);
    }

    private static void put(Map<String, AttributeValue> document, String member, @Nullable String text) {
        if (text != null) {
            document.put(member, AttributeValue.of(text));
        }
    }

    /**
     * The schema of a document.
     *
     * @throws StoreException CORRUPTION if it is something else
     */
    public static TableSchema decode(@Nullable AttributeValue value) {
        Map<String, AttributeValue> document = members(value, OF_SCHEMA);
        if (!(document.get(COLUMNS) instanceof ListValue listed) || !(document.get(OPTIONS) instanceof MapValue map)) {
            throw damaged("it lacks its columns or its options");
        }
        List<ColumnDefinition> columns =
                listed.elements().stream().map(SchemaEncoding::decodeColumn).toList();
        Map<String, String> options = new TreeMap<>();
        map.entries().keySet().forEach(name -> options.put(name, text(map.entries(), name)));
        if (!(document.getOrDefault(RULES, AttributeValue.of(Map.of())) instanceof MapValue rules)) {
            throw damaged("its rules are not a map");
        }
        return new TableSchema(columns, options, comment(document), rules.entries());
    }

    private static ColumnDefinition decodeColumn(AttributeValue value) {
        Map<String, AttributeValue> document = members(value, OF_COLUMN);
        ColumnDefault byDefault = null;
        if (document.containsKey(DEFAULT)) {
            byDefault = new ColumnDefault.Value(text(document, DEFAULT));
        } else if (document.containsKey(SEQUENCE)) {
            boolean always = document.get(ALWAYS) instanceof BooleanValue flag && flag.value();
            byDefault = new ColumnDefault.Identity(always, text(document, SEQUENCE));
        }
        try {
            return new ColumnDefinition(
                    text(document, NAME),
                    AttributeType.valueOf(text(document, TYPE)),
                    text(document, TYPE_NAME),
                    Nullability.valueOf(text(document, NULLABILITY)),
                    byDefault,
                    comment(document));
        } catch (IllegalArgumentException unknown) {
            throw damaged("a column has an unknown type or nullability");
        }
    }

    private static Map<String, AttributeValue> members(@Nullable AttributeValue value, Set<String> known) {
        if (!(value instanceof MapValue map)) {
            throw damaged("it or one of its columns is not a map");
        } else if (!known.containsAll(map.entries().keySet())) {
            throw damaged("it has a member that this release does not know");
        }
        return map.entries();
    }

    private static @Nullable String comment(Map<String, AttributeValue> document) {
        return document.containsKey(COMMENT) ? text(document, COMMENT) : null;
    }

    private static String text(Map<String, AttributeValue> document, String member) {
        if (document.get(member) instanceof StringValue text) {
            return text.value();
        }
        throw damaged("a name, type, default, option or comment is missing or is not a string");
    }

    private static StoreException damaged(String reason) {
        return new StoreException(ErrorCode.CORRUPTION, "the schema record is damaged: " + reason);
    }

    /**
     * The version of a schema record: a positive digest of its content and its table. So a table of an earlier release
     * has a version without any change to its data. Replicas compare versions when they apply their logs, and therefore
     * this function must never change.
     *
     * @param identity differs between tables that have had the same name
     */
    public static long version(String table, String identity, TableSchema schema) {
        MessageDigest digest = Digests.sha256();
        add(digest, 'S', table);
        add(digest, 'S', identity);
        add(digest, encode(schema));
        return Math.max(1, ByteBuffer.wrap(digest.digest()).getLong() >>> 1);
    }

    private static void add(MessageDigest digest, AttributeValue value) {
        if (value instanceof MapValue map) {
            add(digest, 'M', Integer.toString(map.entries().size()));
            new TreeMap<>(map.entries()).forEach((name, entry) -> {
                add(digest, 'S', name);
                add(digest, entry);
            });
        } else if (value instanceof ListValue list) {
            add(digest, 'L', Integer.toString(list.elements().size()));
            list.elements().forEach(element -> add(digest, element));
        } else if (value instanceof BooleanValue flag) {
            add(digest, 'B', Boolean.toString(flag.value()));
        } else if (value instanceof StringValue text) {
            add(digest, 'S', text.value());
        } else {
            add(digest, 'V', value.type().name());
            elements(value).sorted().forEach(element -> add(digest, 'S', element));
        }
    }

    /** The texts of a number, of a binary, or of the elements of a set. */
    private static Stream<String> elements(AttributeValue value) {
        if (value instanceof AttributeValue.StringSetValue set) {
            return set.elements().stream();
        } else if (value instanceof AttributeValue.NumberSetValue set) {
            return set.elements().stream().map(AttributeValue::of).flatMap(SchemaEncoding::elements);
        } else if (value instanceof AttributeValue.BinarySetValue set) {
            return set.elements().stream().flatMap(SchemaEncoding::elements);
        } else if (value instanceof AttributeValue.NumberValue number) {
            return Stream.of(number.value().stripTrailingZeros().toString());
        }
        return value instanceof AttributeValue.BinaryValue binary
                ? Stream.of(HexFormat.of().formatHex(binary.bytes()))
                : Stream.empty();
    }

    private static void add(MessageDigest digest, char kind, String text) {
        digest.update((kind + Integer.toString(text.length()) + ':' + text).getBytes(StandardCharsets.UTF_8));
    }
}
