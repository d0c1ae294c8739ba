package io.partita.engine.api.scope;

import io.partita.engine.api.stream.RecordPage;
import io.partita.engine.api.stream.ShardPosition;
import io.partita.engine.api.stream.StreamDescription;
import io.partita.engine.api.stream.StreamId;
import io.partita.engine.api.stream.Streams;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The streams of the tables with a prefix. */
record PrefixedStreams(Streams streams, TablePrefix prefix) implements Streams {
    @Override
    public List<StreamId> list(@Nullable String table) {
        return streams.list(table == null ? null : prefix.stored(table)).stream()
                .filter(id -> prefix.covers(id.table()))
                .map(id -> new StreamId(prefix.shown(id.table()), id.label()))
                .toList();
    }

    @Override
    public StreamDescription describe(StreamId stream) {
        StreamDescription found = streams.describe(stored(stream));
        return new StreamDescription(
                stream, found.isEnabled(), found.view(), found.created(), found.key(), found.shards());
    }

    @Override
    public String iterator(StreamId stream, String shardId, ShardPosition from) {
        return streams.iterator(stored(stream), shardId, from);
    }

    @Override
    public RecordPage read(StreamId stream, String iterator, int limit) {
        return streams.read(stored(stream), iterator, limit);
    }

    @Override
    public boolean isExact() {
        return streams.isExact();
    }

    private StreamId stored(StreamId stream) {
        return new StreamId(prefix.stored(stream.table()), stream.label());
    }
}
