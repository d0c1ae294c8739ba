package io.partita.faults.network;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.cluster.environment.NodeNetwork;
import io.partita.engine.messaging.MessageCounters;
import io.partita.engine.messaging.MessageHandler;
import io.partita.faults.schedule.Group;
import io.partita.faults.schedule.Scheduler;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Requests from one site to all: never delivered twice, and with the failures that a messenger promises. */
public final class SimulatedMessenger implements NodeNetwork {
    /** Small, so that answers come in parts. */
    private static final int MESSAGE_BYTES = 1 << 16;
    /** A connection breaks when an answer takes longer, so that unknown outcomes are frequent. */
    private static final Duration LONGEST = Duration.ofSeconds(5);

    /** After how long without a sign of life a process is taken for gone. */
    private static final Duration SILENCE = Duration.ofMillis(1_600);

    private final Network network;
    private final int site;
    private final Runnable beforeSending;

    /** @param beforeSending may stall the sender */
    public SimulatedMessenger(Network network, int site, Runnable beforeSending) {
        this.network = network;
        this.site = site;
        this.beforeSending = beforeSending;
    }

    @Override
    public AutoCloseable listen(MessageHandler handler) {
        return network.listen(site, handler);
    }

    @Override
    public int messageBytes() {
        return MESSAGE_BYTES;
    }

    @Override
    public MessageCounters asked() {
        throw new UnsupportedOperationException("the simulation reads no metrics");
    }

    @Override
    public MessageCounters answered() {
        throw new UnsupportedOperationException("the simulation reads no metrics");
    }

    @Override
    public Pending<byte[]> send(HostAndPort to, byte[] request, Duration patience) {
        beforeSending.run();
        Duration time = patience.compareTo(LONGEST) < 0 ? patience : LONGEST;
        CompletableFuture<byte[]> answer = new CompletableFuture<>();
        int target = Network.site(to);
        Scheduler scheduler = network.scheduler();
        Group receiver = network.process(target);
        MessageHandler handler = network.handler(target);
        boolean unnoticed = scheduler.random().nextInt(3) == 0;
        if (receiver == null || handler == null || (!network.isConnected(site, target) && !unnoticed)) {
            fail(answer, network.delay(), ErrorCode.UNAVAILABLE, "There is no connection to " + to);
            return Pending.from(answer);
        }
        // There is a connection, whose end may not have been noticed.
        fail(answer, time, ErrorCode.UNKNOWN_OUTCOME, "There was no answer in time");
        scheduler.after(scheduler.about(SILENCE), "silence", () -> {
            if (receiver.isEnded() || !network.isConnected(site, target)) {
                fail(answer, Duration.ZERO, ErrorCode.UNKNOWN_OUTCOME, "There was no sign of life of " + to);
            }
        });
        long end = scheduler.nanoTime() + time.toNanos();
        network.send(site, target, "request", () -> {
            if (scheduler.nanoTime() < end && network.handler(target) == handler) {
                byte[] atOnce = handler.answerAtOnce(request, true);
                if (atOnce == null) {
                    scheduler.start(
                            receiver, "request", () -> answer(handler.handle(request), request.length, target, answer));
                } else {
                    answer(Pending.of(atOnce), request.length, target, answer);
                }
            }
        });
        return Pending.from(answer);
    }

    private void answer(Pending<byte[]> handled, int requestBytes, int target, CompletableFuture<byte[]> answer) {
        handled.onEnd(() -> {
            byte[] bytes = handled.get();
            network.count(target, requestBytes + bytes.length);
            network.send(target, site, "answer", () -> answer.complete(bytes));
        });
    }

    private void fail(CompletableFuture<byte[]> answer, Duration after, ErrorCode code, String why) {
        network.scheduler().after(after, "failure of a request", () -> {
            if (!answer.isDone()) {
                answer.completeExceptionally(new StoreException(code, why));
            }
        });
    }
}
