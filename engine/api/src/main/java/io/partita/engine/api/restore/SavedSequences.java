package io.partita.engine.api.restore;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.ColumnDefault;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.TableSchema;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The sequences that belong to a table, as a backup keeps them in its copy of the schema record. */
public final class SavedSequences {
    private static final String MEMBER = "savedSequences";

    private SavedSequences() {}

    /** The stored name of the table that has the sequences of a schema. */
    public static String table(TableSchema schema) {
        return RuleMembers.prefix(schema) + SystemTable.SEQUENCES.tableName();
    }

    /** The names of the sequence of its identity column, and of the sequences that it owns. */
    public static List<String> names(TableSchema schema) {
        List<String> names = new ArrayList<>();
        for (ColumnDefinition column : schema.columns()) {
            if (column.byDefault() instanceof ColumnDefault.Identity identity) {
                names.add(identity.sequence());
            }
        }
        if (schema.rules().get("sequences") instanceof AttributeValue.ListValue owned) {
            for (AttributeValue element : owned.elements()) {
                if (element instanceof AttributeValue.StringValue name) {
                    names.add(name.value());
                }
            }
        }
        return names.stream()
                .map(name -> name.toLowerCase(Locale.ROOT))
                .distinct()
                .toList();
    }

    /** The saved item of a sequence, or null. */
    public static @Nullable Item find(TableSchema schema, String name) {
        return schema.rules().get(MEMBER) instanceof AttributeValue.MapValue saved
                        && saved.entries().get(name) instanceof AttributeValue.MapValue item
                ? Item.of(item.entries())
                : null;
    }

    /**
     * A schema with its sequences saved in it, unless it has them already.
     *
     * @param sequences hands items of the {@link #table} to a reader. It is called only if some are needed
     */
    public static TableSchema with(TableSchema schema, Consumer<Consumer<Item>> sequences) {
        List<String> names = names(schema);
        if (names.isEmpty() || schema.rules().containsKey(MEMBER)) {
            return schema;
        }
        Map<String, AttributeValue> saved = new HashMap<>();
        sequences.accept(item -> {
            if (item.get("name") instanceof AttributeValue.StringValue name && names.contains(name.value())) {
                saved.put(name.value(), AttributeValue.of(item.attributes()));
            }
        });
        return saved.isEmpty() ? schema : RuleMembers.with(schema, MEMBER, saved);
    }

    /** The same with the sequences as a store has them now. Those that are gone or denied are left out. */
    public static TableSchema withCurrent(TableSchema schema, ItemStore store) {
        try {
            return with(
                    schema,
                    reader -> names(schema).stream()
                            .map(name -> new GetRequest(
                                    table(schema), PrimaryKey.of(AttributeValue.of(name)), Projection.ALL, true))
                            .map(request -> store.get(request).item())
                            .filter(Objects::nonNull)
                            .forEach(reader));
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.RESOURCE_NOT_FOUND || failure.code() == ErrorCode.ACCESS_DENIED) {
                return schema;
            }
            throw failure;
        }
    }
}
