package io.partita.engine.server.protocol;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.table.Fence;
import io.partita.engine.server.error.ServiceException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks the {@link Fence} of a request. A missing table gets the same refusal as a changed one, so this needs no permission. */
public record FenceCheck(ItemStore store) {
    private static final Pattern FENCE = Pattern.compile("([0-9]{1,19}) ([a-zA-Z0-9_.$-]{1,298})");

    /** May wait for other nodes. */
    void require(String header) {
        Matcher fence = FENCE.matcher(header);
        if (!fence.matches()) {
            throw ServiceException.validation(
                    "The header " + Fence.HEADER + " needs a schema version, a space and the name of a table");
        } else if (!hasVersion(fence.group(2), fence.group(1))) {
            throw StoreException.schemaChanged(fence.group(2));
        }
    }

    /** Whether {@link #require} would let a request pass. */
    public boolean holds(String header) {
        Matcher fence = FENCE.matcher(header);
        return fence.matches() && hasVersion(fence.group(2), fence.group(1));
    }

    private boolean hasVersion(String table, String version) {
        try {
            return Long.toString(store.describeTable(table).schemaStatus().version())
                    .equals(version);
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.RESOURCE_NOT_FOUND) {
                return false;
            }
            throw failure;
        }
    }
}
