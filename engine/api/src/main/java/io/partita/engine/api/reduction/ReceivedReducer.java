package io.partita.engine.api.reduction;

import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/** A reducer from another process. Only the nodes that have the items decode it. */
final class ReceivedReducer implements Reducer {
    private static final Optional<ReducerProvider> PROVIDER = ServiceLoader.load(
                    ReducerProvider.class, ReducerProvider.class.getClassLoader())
            .findFirst();

    private final byte[] encoded;

    ReceivedReducer(byte[] encoded) {
        this.encoded = encoded;
    }

    @Override
    public @Nullable List<Item> reduce(Iterator<Item> items) {
        Reducer reducer = encoded.length > MAX_BYTES
                ? null
                : PROVIDER.map(provider -> provider.decode(encoded)).orElse(null);
        if (reducer == null) {
            Decline.UNREADABLE.count();
            return null;
        }
        List<Item> result = reducer.reduce(items);
        try {
            return result == null
                    ? null
                    : result.stream()
                            .map(ItemEncoding::encode)
                            .map(ItemEncoding::decode)
                            .toList();
        } catch (StoreException cannotTravel) {
            // A computed value may be nested deeper than an item allows.
            Decline.ERROR.count();
            return null;
        }
    }

    @Override
    public byte[] encoded() {
        return encoded;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ReceivedReducer that && Arrays.equals(encoded, that.encoded);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(encoded);
    }
}
