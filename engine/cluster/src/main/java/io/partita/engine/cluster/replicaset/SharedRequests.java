package io.partita.engine.cluster.replicaset;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.consensus.Batching;
import io.partita.engine.consensus.encoding.AnswerEncoding;
import io.partita.engine.consensus.encoding.CommandEncoding;
import io.partita.engine.consensus.encoding.ReadEncoding;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.replication.GroupLimits;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Commands and reads of single items that several callers have for one replica in another process: they go there together, and nobody
 * is kept waiting. Safe for any number of threads.
 */
final class SharedRequests {
    private static final GroupLimits LIMITS = new GroupLimits(64, 256 << 10);

    /** One on its way there, and one that waits there for the log. */
    private static final int UNDER_WAY = 2;

    private final RemoteReplica replica;
    private final Batching<Question<Result>> commands =
            new Batching<>(LIMITS, UNDER_WAY, Question::bytes, this::propose);
    private final Batching<Question<@Nullable Item>> strongReads =
            new Batching<>(LIMITS, UNDER_WAY, Question::bytes, batch -> read(batch, true));
    private final Batching<Question<@Nullable Item>> reads =
            new Batching<>(LIMITS, UNDER_WAY, Question::bytes, batch -> read(batch, false));

    SharedRequests(RemoteReplica replica) {
        this.replica = replica;
    }

    /** What one caller asks, and what came of it. */
    private static final class Question<T extends @Nullable Object> {
        private final byte[] content;
        private final CompletableFuture<AnswerEncoding<T>> answer = new CompletableFuture<>();

        Question(byte[] content) {
            this.content = content;
        }

        int bytes() {
            return content.length;
        }

        Pending<T> result() {
            return Pending.from(answer).map(AnswerEncoding::get);
        }
    }

    /** @throws StoreException VALIDATION if the command cannot be sent */
    Pending<Result> begin(Command command) {
        Question<Result> question = new Question<>(CommandEncoding.encode(command));
        commands.add(List.of(question));
        return question.result();
    }

    Pending<@Nullable Item> begin(byte[] storageKey, boolean consistent) {
        Question<@Nullable Item> question = new Question<>(storageKey);
        (consistent ? strongReads : reads).add(List.of(question));
        return question.result();
    }

    private void propose(List<Question<Result>> batch) {
        receiveResults(batch, replica.sendCommands(contents(batch)));
    }

    private void receiveResults(List<Question<Result>> asked, Pending<byte[]> sent) {
        sent.onEnd(() -> {
            int answered = 0;
            try {
                ResultList some = replica.read(sent, ResultList::decode);
                answered = answer(asked, some.results());
                List<Question<Result>> left = asked.subList(answered, asked.size());
                if (!left.isEmpty() && some.ticket() != ResultList.NO_REST) {
                    receiveResults(
                            left, replica.send(new ReplicaSetRequest.Rest(replica.replicaSetId(), some.ticket())));
                    return;
                } else if (!left.isEmpty()) {
                    fail(left, replica.unknown("it did not answer every command", null));
                }
            } catch (RuntimeException e) {
                fail(
                        asked.subList(answered, asked.size()),
                        e instanceof StoreException known ? known : replica.unknown(e.toString(), e));
            }
            commands.ended();
        });
    }

    private void read(List<Question<@Nullable Item>> batch, boolean consistent) {
        Pending<byte[]> sent =
                replica.send(new ReplicaSetRequest.Items(replica.replicaSetId(), contents(batch), consistent));
        sent.onEnd(() -> {
            try {
                List<@Nullable Item> items = replica.read(
                        sent, content -> ReadEncoding.decodeItems(content).get());
                List<Question<@Nullable Item>> left = batch.subList(
                        answer(
                                batch,
                                items.stream().map(AnswerEncoding.Given::new).toList()),
                        batch.size());
                if (!left.isEmpty()) {
                    fail(left, again("The answer was too large", null));
                }
            } catch (RuntimeException e) {
                // Whatever happened to it, a read can be sent again.
                boolean isRefusal = e instanceof StoreException known && known.code() != ErrorCode.UNKNOWN_OUTCOME;
                fail(batch, isRefusal ? (StoreException) e : again(String.valueOf(e.getMessage()), e));
            }
            (consistent ? strongReads : reads).ended();
        });
    }

    /** By somebody who can wait for it. */
    private static StoreException again(String why, @Nullable RuntimeException cause) {
        return new StoreException(ErrorCode.UNAVAILABLE, why, cause);
    }

    private static <T extends @Nullable Object> List<byte[]> contents(List<Question<T>> batch) {
        return batch.stream().map(question -> question.content).toList();
    }

    /** Answers questions, from the first on, and says how many. */
    private static <T extends @Nullable Object> int answer(
            List<Question<T>> asked, List<? extends AnswerEncoding<T>> answers) {
        int answered = Math.min(asked.size(), answers.size());
        for (int i = 0; i < answered; i++) {
            asked.get(i).answer.complete(answers.get(i));
        }
        return answered;
    }

    private static <T extends @Nullable Object> void fail(List<Question<T>> asked, StoreException failure) {
        asked.forEach(question -> question.answer.complete(new AnswerEncoding.Refused<>(failure)));
    }
}
