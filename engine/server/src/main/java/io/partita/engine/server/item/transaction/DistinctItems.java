package io.partita.engine.server.item.transaction;

import io.partita.engine.api.error.RefusalTexts;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.server.error.ServiceException;
import java.util.HashSet;
import java.util.Set;

/** The items of a transaction, of which each may be there once. For one request and one thread. */
final class DistinctItems {
    private final Set<AddressedItem> places = new HashSet<>();

    private record AddressedItem(String table, PrimaryKey key) {}

    /** @throws ServiceException VALIDATION if the item is there already */
    void add(String table, PrimaryKey key) {
        if (!places.add(new AddressedItem(table, key))) {
            throw ServiceException.validation(RefusalTexts.ITEM_TWICE);
        }
    }
}
