package io.partita.engine.api.reduction;

import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.Item;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A reducer from another process. Only the nodes that have the items decode it. */
final class ReceivedReducer implements Reducer {
    private static final Optional<ReducerProvider> PROVIDER = ServiceLoader.load(
                    ReducerProvider.class, ReducerProvider.class.getClassLoader())
            .findFirst();

    private final byte[] encoded;
    private volatile @Nullable Reducer decoded;

    ReceivedReducer(byte[] encoded) {
        this.encoded = encoded;
    }

    @Override
    public @Nullable List<Item> reduce(Iterator<Item> items) {
        return reduced(reducer -> reducer.reduce(items));
    }

    @Override
    public @Nullable List<Item> reduce(BatchPage page) {
        return reduced(reducer -> reducer.reduce(page));
    }

    @Override
    public @Nullable List<Path> columns(Projection projection) {
        Reducer reducer = decoded();
        return reducer == null ? null : reducer.columns(projection);
    }

    private @Nullable Reducer decoded() {
        if (decoded == null && encoded.length <= MAX_BYTES) {
            decoded = PROVIDER.map(provider -> provider.decode(encoded)).orElse(null);
        }
        return decoded;
    }

    private @Nullable List<Item> reduced(Function<Reducer, @Nullable List<Item>> work) {
        Reducer reducer = decoded();
        if (reducer == null) {
            Decline.UNREADABLE.count();
            return null;
        }
        List<Item> result = work.apply(reducer);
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
