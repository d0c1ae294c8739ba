package io.partita.engine.server.item.request;

import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemSize;
import io.partita.engine.api.request.ReturnValues;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.expression.Expressions;
import io.partita.engine.server.wire.Parameters;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What the writes of one item have in common. */
public final class Writes {
    private Writes() {}

    public static WriteOptions options(Parameters request, @Nullable Condition condition) {
        return new WriteOptions(
                condition,
                ReturnValues.valueOf(request.get(ItemMembers.RETURN_VALUES, "NONE")),
                showsItemOnFailure(request),
                schemaVersion(request));
    }

    /**
     * The schema version that a write requires, or 0. It travels among the names, because SDKs send no members of their
     * own. Its key is not a valid placeholder, so no request of the protocol has it.
     */
    private static long schemaVersion(Parameters request) {
        String version = request.get(ItemMembers.NAMES, Map.of()).get(WriteOptions.SCHEMA_VERSION_NAME);
        try {
            return version == null ? 0 : Long.parseLong(version);
        } catch (NumberFormatException malformed) {
            throw ServiceException.validation(
                    WriteOptions.SCHEMA_VERSION_NAME + " must be a version that DescribeSchema has reported");
        }
    }

    public static boolean showsItemOnFailure(Parameters request) {
        return request.get(ItemMembers.RETURN_ON_FAILURE, "NONE").equals("ALL_OLD");
    }

    /**
     * What policies may ask of a write.
     *
     * @param attributes the item or its key
     */
    public static Facts.Telling facts(
            Parameters request, ExpressionParameters expressions, Map<String, AttributeValue> attributes) {
        return (definition, facts) -> facts.leadingKeys(definition, List.of(attributes))
                .attributes(expressions.attributes(attributes.keySet()))
                .returnValues(request)
                .returnConsumedCapacity(request);
    }

    /**
     * An item that is to be put.
     *
     * @throws ServiceException VALIDATION if it is too large
     */
    public static Item checkedSize(Item item) {
        if (item.sizeBytes() > ItemSize.MAX_ITEM_BYTES) {
            throw ServiceException.validation("Item size has exceeded the maximum allowed size");
        }
        return item;
    }

    /**
     * Checks ReturnValues of a put or a delete.
     *
     * @throws ServiceException VALIDATION if values are wanted that only an update has
     */
    public static void checkOldValues(Parameters request) {
        String values = request.get(ItemMembers.RETURN_VALUES, "NONE");
        if (!values.equals("ALL_OLD") && !values.equals("NONE")) {
            throw ServiceException.validation("ReturnValues can only be ALL_OLD or NONE");
        }
    }

    /** Refuses what the service does not take in an update. */
    public static void checkUpdate(@Nullable Update update) {
        if (update != null) {
            Expressions.checkAppends(update);
        }
    }
}
