package io.partita.engine.api;

import org.jspecify.annotations.Nullable;

/** A forwarding store that leaves the answers of reads by key as they are, so that direct reads may bypass it. */
public abstract class ReadThroughStore extends ForwardingStore {
    protected ReadThroughStore(ItemStore delegate) {
        super(delegate);
    }

    @Override
    public final @Nullable DirectTable direct(String table) {
        return delegate.direct(table);
    }
}
