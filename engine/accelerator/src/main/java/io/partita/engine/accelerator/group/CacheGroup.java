package io.partita.engine.accelerator.group;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.Pending;
import io.partita.engine.api.background.BackgroundLoop;
import io.partita.engine.cache.Cache;
import io.partita.engine.cache.CacheOptions;
import io.partita.engine.messaging.MessageListener;
import io.partita.engine.messaging.SocketMessenger;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * A node's cache as a member of a group. No node holds a write that the store lacks, so a lost primary loses nothing.
 * A node that may have missed invalidations clears its cache. Safe for any number of threads.
 */
public final class CacheGroup implements AutoCloseable {
    /** A replica that has not heard from its primary for so long answers nothing from its cache. */
    private static final long SILENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(1500);

    private static final Duration PAUSE = Duration.ofMillis(50);
    private static final Duration TENDING = Duration.ofSeconds(1);
    private static final int HANDLERS = 128;

    private final Primary primary = new Primary();
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final Election election;
    private final PrimaryLink link;
    private final Cache cache;
    private volatile Invalidations.Position position = Invalidations.Position.NONE;
    private volatile boolean hasServed;
    private volatile long currentUntil = System.nanoTime();

    private CacheGroup(ItemStore upstream, CacheOptions options, GroupOptions group) {
        try {
            SocketMessenger messenger = own(SocketMessenger.start(group.messaging(), System::nanoTime));
            election = own(new Election(group, primary::resign));
            link = new PrimaryLink(messenger, election::primary);
            cache = own(Cache.open(new WritesOfGroup(upstream, primary, link), options, primary));
            ThreadPoolExecutor handlers = new ThreadPoolExecutor(
                    HANDLERS, HANDLERS, 10, TimeUnit.SECONDS, new ArrayBlockingQueue<>(4096), CacheGroup::daemon);
            handlers.allowCoreThreadTimeOut(true);
            opened.push(handlers::shutdownNow);
            opened.push(MessageListener.start(
                    new InetSocketAddress(group.listen().host(), group.listen().port()),
                    request -> Pending.of(primary.answer(request, cache)),
                    handlers,
                    group.messaging(),
                    System::nanoTime));
        } catch (RuntimeException failure) {
            close();
            throw failure;
        }
    }

    /** Starts a member, which finds the others in the background. */
    public static CacheGroup join(ItemStore upstream, CacheOptions options, GroupOptions group) {
        CacheGroup member = new CacheGroup(upstream, options, group);
        ScheduledExecutorService background = Executors.newScheduledThreadPool(2, CacheGroup::daemon);
        member.opened.push(background::shutdownNow);
        new BackgroundLoop(background, member::follow, failure -> PAUSE).wakeAfter(Duration.ZERO);
        new BackgroundLoop(background, member::tend, failure -> TENDING).wakeAfter(TENDING);
        return member;
    }

    private static Thread daemon(Runnable task) {
        Thread thread = new Thread(task, "partita-cache-group");
        thread.setDaemon(true);
        return thread;
    }

    private <T extends AutoCloseable> T own(T part) {
        opened.push(part);
        return part;
    }

    private Duration tend() {
        election.tend();
        return TENDING;
    }

    private Duration follow() {
        long asked = System.nanoTime();
        if (election.isWon()) {
            if (!primary.isInOffice()) {
                clear();
                primary.begin(UUID.randomUUID().getLeastSignificantBits());
            }
            currentUntil = asked + SILENCE_NANOS;
            return PAUSE;
        }
        primary.resign();
        Invalidations.Tail tail = link.follow(position);
        if (tail == null) {
            return PAUSE;
        } else if (!tail.isComplete()) {
            clear();
        }
        tail.changes().forEach(change -> cache.invalidate(GroupMessages.change(change)));
        position = tail.end();
        currentUntil = asked + SILENCE_NANOS;
        return Duration.ZERO;
    }

    /** The writes of an earlier primary may still be on their way to the store. */
    private void clear() {
        cache.clear(hasServed);
        hasServed = true;
    }

    public Cache cache() {
        return cache;
    }

    public boolean isPrimary() {
        return primary.isInOffice();
    }

    /** Whether the cache has all invalidations but those of the last moment. */
    public boolean isCurrent() {
        return System.nanoTime() - currentUntil < 0;
    }

    @Override
    public synchronized void close() {
        while (!opened.isEmpty()) {
            try {
                opened.pop().close();
            } catch (Exception failure) {
                System.getLogger(CacheGroup.class.getName())
                        .log(System.Logger.Level.WARNING, "A part of the cache group did not close", failure);
            }
        }
    }
}
