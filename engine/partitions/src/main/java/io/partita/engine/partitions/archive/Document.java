package io.partita.engine.partitions.archive;

import io.partita.engine.api.backup.SourceTable;
import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.partitions.catalog.DefinitionEncoding;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Builds a document for the archive or for the engine's own tables; {@link StoredMap} reads it. What is null is left out. For one thread. */
public final class Document {
    private final Map<String, AttributeValue> entries = new TreeMap<>();

    public Document with(String name, @Nullable String text) {
        return text == null ? this : with(name, AttributeValue.of(text));
    }

    public Document with(String name, @Nullable Instant time) {
        return time == null ? this : with(name, time.toString());
    }

    public Document with(String name, long number) {
        return with(name, AttributeValue.of(number));
    }

    public Document with(String name, @Nullable Document part) {
        return part == null ? this : with(name, AttributeValue.of(part.entries));
    }

    public Document with(String name, List<Document> parts) {
        return with(
                name,
                AttributeValue.of(parts.stream()
                        .map(part -> AttributeValue.of(part.entries))
                        .toList()));
    }

    public Document with(String name, @Nullable TableDefinition table) {
        return table == null
                ? this
                : with(
                        name,
                        AttributeValue.of(
                                DefinitionEncoding.encodeWithRecord(table).attributes()));
    }

    Document with(String name, SourceTable table) {
        return with(
                name,
                new Document()
                        .with("definition", table.definition())
                        .with("created", table.created())
                        .with("expiry", table.expiry())
                        .with("recoveryDays", table.recoveryDays())
                        .with("items", table.items()));
    }

    private Document with(String name, AttributeValue value) {
        entries.put(name, value);
        return this;
    }

    public byte[] encode() {
        return ItemEncoding.encode(Item.of(entries));
    }

    /**
     * Reads a document.
     *
     * @throws StoreException CORRUPTION, which names the subject
     */
    public static <T> T decode(byte[] bytes, String subject, Function<StoredMap, T> decoding) {
        try {
            return decoding.apply(new StoredMap(ItemEncoding.decode(bytes).attributes()));
        } catch (IllegalArgumentException | ArithmeticException | DateTimeException e) {
            throw new StoreException(ErrorCode.CORRUPTION, subject + " is damaged: " + e.getMessage(), e);
        }
    }

    public static @Nullable String textOrNull(StoredMap document, String name) {
        return document.has(name) ? document.text(name) : null;
    }

    public static Instant time(StoredMap document, String name) {
        return Instant.parse(document.text(name));
    }

    public static TableDefinition definition(StoredMap document, String name) {
        return DefinitionEncoding.decodeTable(Item.of(document.document(name).entries()));
    }

    static SourceTable source(StoredMap document, String name) {
        StoredMap table = document.document(name);
        return new SourceTable(
                definition(table, "definition"),
                time(table, "created"),
                textOrNull(table, "expiry"),
                table.integer("recoveryDays"),
                table.number("items"));
    }
}
