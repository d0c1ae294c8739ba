package io.partita.engine.server.item.page;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.item.request.ItemMembers;
import io.partita.engine.server.item.request.Keys;
import io.partita.engine.server.wire.Attributes;
import io.partita.engine.server.wire.Parameters;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Where a page starts. */
final class StartKeys {
    /** Faults that the service names without saying where they are. */
    private static final Pattern PLAIN =
            Pattern.compile("contains duplicates|number set|numeric value|significant digits|number with magnitude");

    private static final String INVALID = "The provided starting key is invalid";

    private StartKeys() {}

    /** The start key of a request, or null to begin. */
    static @Nullable Item of(Parameters request) {
        Attributes attributes = request.get(ItemMembers.START_KEY);
        return attributes == null
                ? null
                : Item.of(attributes.checked(fault -> PLAIN.matcher(fault).find() ? fault : INVALID + ": " + fault));
    }

    /** Returns null within a snapshot. That may be older than the names of the key, so only the store can check its start. */
    static @Nullable Item ofToday(@Nullable Item startKey, Call call) {
        return call.snapshot() == null ? startKey : null;
    }

    /**
     * Checks the attributes of a start key, which the service does before it looks at the key condition.
     *
     * @param read the key of the table or index that is read
     * @throws ServiceException VALIDATION
     */
    static void check(@Nullable Item startKey, TableDefinition table, KeySchema read) {
        if (startKey == null) {
            return;
        }
        long attributes = Stream.concat(read.attributes().stream(), table.key().attributes().stream())
                .distinct()
                .count();
        if (startKey.attributes().size() != attributes) {
            throw ServiceException.validation(INVALID);
        }
        for (KeySchema.KeyAttribute attribute : read.attributes()) {
            AttributeValue value = startKey.get(attribute.name());
            if (value == null) {
                throw ServiceException.validation(INVALID);
            } else if (read.valueOf(attribute, startKey) == null) {
                throw Keys.mismatch();
            }
        }
    }

    /** @throws ServiceException VALIDATION if it has other attributes than the key of the table */
    static void checkOfTableScan(@Nullable Item startKey, KeySchema key) {
        if (startKey != null
                && (startKey.attributes().size() != key.attributes().size()
                        || Keys.find(key, startKey.attributes()) == null)) {
            throw ServiceException.validation(INVALID + ": " + Keys.mismatch().text());
        }
    }
}
