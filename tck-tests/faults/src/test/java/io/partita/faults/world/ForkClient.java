package io.partita.faults.world;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.draft.DraftRequest;
import io.partita.engine.api.draft.DraftRequest.Step;
import io.partita.engine.api.draft.ForkName;
import io.partita.engine.api.draft.Publication;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.RequestToken;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.WriteRequest;
import io.partita.faults.schedule.Group;
import io.partita.faults.schedule.Scheduler;
import io.partita.faults.world.ForkTables.Head;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** Runs one random draft on both {@link ForkTables}. It sends each request to any node, and may die before any of them. */
final class ForkClient {
    private static final int ATTEMPTS = 20;
    private static final Set<ErrorCode> PASSING =
            Set.of(ErrorCode.UNAVAILABLE, ErrorCode.UNKNOWN_OUTCOME, ErrorCode.TRANSACTION_IN_PROGRESS);

    private final WorldCluster cluster;
    private final Scheduler scheduler;
    private final Random random;
    private final Group clients;
    private final String draft;
    private int requestsLeft;
    private int numbers;

    private record Fork(String name, String contents, boolean hasLateIndex) {}

    ForkClient(WorldCluster cluster, Group clients) {
        this.clients = clients;
        this.cluster = cluster;
        this.scheduler = cluster.network().scheduler();
        this.random = scheduler.random();
        this.draft = ForkName.draftOf(new UUID(random.nextLong(), random.nextLong()));
        this.requestsLeft = random.nextInt(8) == 0 ? random.nextInt(30) : Integer.MAX_VALUE;
    }

    /** @param acknowledged takes the number of the head that the draft has committed */
    void run(IntConsumer acknowledged) {
        try {
            take(new DraftRequest(Step.BEGIN, draft));
            List<String> forks = ForkTables.BOTH.stream().map(this::fork).toList();
            Head head = repeat(store ->
                    Head.of(store.get(ForkTables.get(ForkTables.HEADS, 0)).item()));
            commit(
                    head,
                    IntStream.range(0, forks.size())
                            .mapToObj(i -> change(forks.get(i), head.contents().get(i)))
                            .toList());
            scheduler.note("published draft", draft);
            acknowledged.accept(head.number() + 1);
            requestsLeft = random.nextBoolean() ? 0 : requestsLeft;
        } finally {
            take(new DraftRequest(Step.END, draft));
        }
    }

    private String fork(String source) {
        String name = new ForkName(ForkName.tableOf(source), draft, numbers++).text();
        take(new DraftRequest(Step.FORK, draft, source, name));
        return name;
    }

    /** Returns the newest fork. */
    private Fork change(String first, String contents) {
        Deque<Fork> below = new ArrayDeque<>();
        Fork top = new Fork(
                first,
                contents,
                repeat(store -> store.describeTable(first)
                        .definition()
                        .index(Schema.LATE.name())
                        .isPresent()));
        for (int steps = 1 + random.nextInt(4); steps > 0; steps--) {
            top = write(reshape(restack(top, below)));
        }
        String name = top.name;
        String index = top.hasLateIndex ? Schema.LATE.name() : random.nextBoolean() ? Schema.BY_GROUP : null;
        String read = repeat(store -> ForkTables.contents(ForkTables.scan(store, name, index, ForkTables.STRONG)));
        // The forks of a draft that the engine has given up may show anything.
        take(new DraftRequest(Step.RENEW, draft));
        assertThat(read).as("the index %s of %s", index, name).isEqualTo(top.contents);
        return top;
    }

    private Fork restack(Fork top, Deque<Fork> below) {
        int choice = random.nextInt(5);
        if (choice < 2) {
            below.push(top);
            return new Fork(fork(top.name), top.contents, top.hasLateIndex);
        } else if (below.isEmpty()) {
            return top;
        } else if (choice == 2) {
            return ask(store -> {
                store.deleteTable(top.name);
                return below.pop();
            });
        }
        String source = below.pop().name;
        take(new DraftRequest(Step.MERGE, draft, source, top.name));
        scheduler.note("merged fork", source);
        return new Fork(source, top.contents, top.hasLateIndex);
    }

    private Fork reshape(Fork fork) {
        int choice = random.nextInt(5);
        if (choice == 0) {
            ask(store -> store.updateTable(
                    fork.hasLateIndex
                            ? new TableUpdate.DropIndex(fork.name, Schema.LATE.name())
                            : new TableUpdate.AddIndex(fork.name, Schema.LATE)));
            return new Fork(fork.name, fork.contents, !fork.hasLateIndex);
        } else if (choice == 1 && fork.name.startsWith(ForkTables.PLAIN)) {
            ask(store -> store.updateTable(new TableUpdate.Truncate(fork.name)));
            new MapMaker(cluster, fork.name).use(random.nextInt(4));
            return new Fork(fork.name, ForkTables.EMPTY, fork.hasLateIndex);
        }
        return fork;
    }

    private Fork write(Fork fork) {
        String next = ForkTables.changed(fork.contents, random);
        List<WriteRequest> writes = ForkTables.writes(fork.name, fork.contents, next);
        if (writes.isEmpty() || random.nextBoolean()) {
            writes.forEach(write -> ask(store -> store.write(write)));
        } else {
            TransactWriteRequest together = new TransactWriteRequest(writes, token());
            repeat(store -> store.commit(together));
        }
        return new Fork(fork.name, next, fork.hasLateIndex);
    }

    private RequestToken token() {
        return RequestToken.unique(new UUID(random.nextLong(), random.nextLong()));
    }

    private void commit(Head head, List<Fork> forks) {
        List<String> contents = forks.stream().map(Fork::contents).toList();
        Publication publication = new Publication(
                draft,
                forks.stream()
                        .map(fork -> new Publication.Replacement(
                                ForkName.tableOf(fork.name), 0, fork.name, ForkName.tableOf(fork.name)))
                        .toList());
        if (random.nextInt(3) == 0) {
            assertThat(tryCommit(new Head(-1, contents, "").replacedBy(contents), publication))
                    .isFalse();
            scheduler.note("refused commit", draft);
        } else if (random.nextInt(6) == 0) {
            sendLater(store -> store.draft(new DraftRequest(Step.END, draft)));
        }
        if (!tryCommit(head.replacedBy(contents), publication)) {
            take(new DraftRequest(Step.RENEW, draft));
            throw new AssertionError("Another client has written a table that was forked at " + head);
        }
    }

    /** Returns false if the condition of the write is false. */
    private boolean tryCommit(WriteRequest write, Publication publication) {
        TransactWriteRequest request = new TransactWriteRequest(List.of(write), token()).publishing(publication);
        if (random.nextInt(3) == 0) {
            sendLater(store -> store.commit(request));
        }
        try {
            repeat(store -> store.commit(request));
            return true;
        } catch (StoreException failure) {
            if (isCancelledBy(ErrorCode.CONDITIONAL_CHECK_FAILED, failure)) {
                return false;
            }
            throw failure;
        }
    }

    private static boolean isCancelledBy(ErrorCode code, StoreException failure) {
        return failure.reasons().stream()
                .anyMatch(reason -> reason.failure() != null && reason.failure().code() == code);
    }

    /** A cancel, or the copy of a request that was held up on its way. */
    private void sendLater(Function<ItemStore, Object> request) {
        scheduler.start(clients, "late request", () -> {
            scheduler.pause(Duration.ofMillis(random.nextInt(random.nextBoolean() ? 100 : 2_000)));
            try {
                new Asking<>(cluster, cluster.anySite(), node -> request.apply(node.store())).answer();
            } catch (StoreException failure) {
                assertThat(failure.code()).as(failure.getMessage()).isNotEqualTo(ErrorCode.INTERNAL);
            }
        });
    }

    private void take(DraftRequest step) {
        if (random.nextInt(15) == 0) {
            sendLater(store -> store.draft(step));
        }
        while (!repeat(store -> store.draft(step)).isDone()) {
            scheduler.pause(scheduler.about(Duration.ofMillis(500)));
            if (step.step() != Step.END) {
                take(new DraftRequest(Step.RENEW, draft));
            }
        }
    }

    private <T> T repeat(Function<ItemStore, T> request) {
        for (int attempt = 1; ; attempt++) {
            try {
                return ask(request);
            } catch (StoreException failure) {
                if (attempt == ATTEMPTS
                        || requestsLeft < 0
                        || !(PASSING.contains(failure.code())
                                || isCancelledBy(ErrorCode.TRANSACTION_CONFLICT, failure))) {
                    throw failure;
                }
            }
            scheduler.pause(Duration.ofMillis(100));
        }
    }

    /** The node may be stopped or killed before each message that it sends for a request. */
    private <T> T ask(Function<ItemStore, T> request) {
        if (--requestsLeft < 0) {
            scheduler.note("dead client", draft);
            throw new StoreException(ErrorCode.UNAVAILABLE, "The client has died");
        }
        return new Asking<>(cluster, cluster.anySite(), node -> request.apply(node.store()))
                .answerIn(random.nextInt(8) == 0 ? WorldCluster.COORDINATOR : "draft");
    }
}
