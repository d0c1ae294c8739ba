package io.partita.engine.partitions.index;

import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemSize;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.partitions.catalog.Index;
import io.partita.engine.partitions.catalog.Table;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the writes that give older rows the hidden keys of a new index. They change nothing that a user has stored, so streams do not
 * show them, and the entries of other global indexes stay without those attributes until their row changes.
 */
public final class HiddenKeys {
    /** The query layer names a hidden key with this and a number. */
    private static final String PREFIX = "partita$";

    private HiddenKeys() {}

    private static boolean isName(String attribute) {
        return attribute.startsWith(PREFIX)
                && attribute.length() > PREFIX.length()
                && Character.isDigit(attribute.charAt(PREFIX.length()));
    }

    /** Whether an update only sets hidden keys that a change of its table is introducing, and that no index needs yet. */
    public static boolean areFilledBy(Update update, Table table) {
        for (Update.Action action : update.actions()) {
            String name = action.path().attribute();
            if (!isName(name)
                    || !action.path().isTopLevel()
                    || valueOf(action) == null
                    || !(table.isFork() || table.removed().contains(name))
                    || isNeeded(name, table)) {
                return false;
            }
        }
        return !update.actions().isEmpty() && !table.replication().isGlobal();
    }

    private static @Nullable AttributeValue valueOf(Update.Action action) {
        return action instanceof Update.SetTo set
                        && set.value() instanceof Update.Constant constant
                        && constant.value().type() == AttributeType.B
                ? constant.value()
                : null;
    }

    private static boolean isNeeded(String attribute, Table table) {
        for (Index index : table.indexes()) {
            if (index.status() != TableDescription.Status.ACTIVE
                    || index.definition().key().contains(attribute)
                    || index.definition().projection().included().contains(attribute)) {
                return true;
            }
        }
        return false;
    }

    /** The item after such an update, made without decoding it; or null if it has one of the keys already, or no room for them. */
    public static @Nullable Item added(Update update, Item before) {
        Item after = before;
        for (Update.Action action : update.actions()) {
            AttributeValue value = valueOf(action);
            if (value == null || after.get(action.path().attribute()) != null) {
                return null;
            }
            after = ItemEncoding.append(after, action.path().attribute(), value);
        }
        return after.sizeBytes() > ItemSize.MAX_ITEM_BYTES ? null : after;
    }

    /** Whether two versions of an item differ only in hidden keys that the first one lacks. */
    public static boolean areAllThatIsNew(@Nullable Item before, @Nullable Item after) {
        if (before == null
                || after == null
                || after.sizeBytes() <= before.sizeBytes()
                || ItemEncoding.generation(before) != ItemEncoding.generation(after)) {
            return false;
        }
        Map<String, AttributeValue> rest = new HashMap<>(after.attributes());
        rest.keySet().removeIf(name -> isName(name) && before.get(name) == null);
        return rest.equals(before.attributes());
    }

    /** Whether a key has an attribute that only the rules of a SQL table fill. */
    public static boolean areIn(KeySchema key) {
        return key.attributes().stream().anyMatch(attribute -> attribute.name().startsWith(PREFIX));
    }
}
