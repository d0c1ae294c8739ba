package io.partita.engine.accelerator.group;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.cache.CacheListener;
import io.partita.engine.messaging.Messenger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A replica's way to its primary. Safe for any number of threads. */
final class PrimaryLink {
    private static final Duration BRIEFLY = Duration.ofSeconds(2);

    /** Longer than the primary waits for the store. */
    private static final Duration FOR_WRITES = Duration.ofSeconds(70);

    private final Messenger messenger;
    private final Supplier<@Nullable HostAndPort> primary;

    /** What this node has changed itself, and the primary does not know yet. */
    private final Set<CacheListener.Change> unannounced = ConcurrentHashMap.newKeySet();

    PrimaryLink(Messenger messenger, Supplier<@Nullable HostAndPort> primary) {
        this.messenger = messenger;
        this.primary = primary;
    }

    /** The content of the answer, or null if no primary has got the request. */
    private @Nullable ByteReader ask(byte[] request, Duration time) {
        HostAndPort to = primary.get();
        ByteReader answer;
        try {
            answer = to == null
                    ? null
                    : GroupMessages.reader(messenger.send(to, request, time).get());
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.UNAVAILABLE) {
                return null;
            }
            throw failure;
        }
        int status = answer == null ? GroupMessages.NOT_PRIMARY : answer.readByte();
        if (status == GroupMessages.FAILED) {
            throw WriteCallEncoding.readFailure(answer);
        }
        return status == GroupMessages.DONE ? answer : null;
    }

    /** Null if no primary has got the request. */
    @Nullable
    List<WriteOutcome> write(byte[] request) {
        ByteReader answer = ask(request, FOR_WRITES);
        return answer == null ? null : answer.readList(WriteCallEncoding::readOutcome);
    }

    /** Null if no primary has got the request. */
    Invalidations.@Nullable Tail follow(Invalidations.Position position) {
        announce(List.of());
        ByteReader answer = ask(
                GroupMessages.request(GroupMessages.FOLLOW, writer -> GroupMessages.write(writer, position)), BRIEFLY);
        return answer == null ? null : GroupMessages.readTail(answer);
    }

    /** Reports changes now or, if that fails, with the next call. */
    void announce(List<CacheListener.Change> changes) {
        List<CacheListener.Change> all = new ArrayList<>(changes);
        List.copyOf(unannounced).stream().filter(unannounced::remove).forEach(all::add);
        if (!all.isEmpty() && !tryToAnnounce(all)) {
            unannounced.addAll(all);
        }
    }

    private boolean tryToAnnounce(List<CacheListener.Change> changes) {
        try {
            return ask(
                            GroupMessages.request(
                                    GroupMessages.ANNOUNCE,
                                    writer -> writer.writeList(changes.stream()
                                            .map(GroupMessages::encode)
                                            .toList())),
                            BRIEFLY)
                    != null;
        } catch (StoreException unknown) {
            return false;
        }
    }
}
