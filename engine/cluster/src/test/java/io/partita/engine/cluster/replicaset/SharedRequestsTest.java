package io.partita.engine.cluster.replicaset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.partita.engine.api.Pending;
import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.consensus.encoding.AnswerEncoding;
import io.partita.engine.consensus.encoding.ReadEncoding;
import io.partita.engine.consensus.encoding.ResultEncoding;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.ItemCommand;
import io.partita.engine.partitions.command.Result;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What several callers ask of one process, which answers when the test says so. */
class SharedRequestsTest {
    private static final byte[] KEY = {1, 2, 3};
    private static final Command WRITE = new ItemCommand.DeleteItem(KEY, null, false);
    private static final Item ITEM = Samples.item("pk", "found");

    private final List<ReplicaSetRequest> sent = new ArrayList<>();
    private final List<CompletableFuture<byte[]>> answers = new ArrayList<>();
    private final RemoteReplica requests = new RemoteReplica(
            1,
            ScriptedMembers.address(1),
            new CallerContext(
                    new ReplicaLocation(ScriptedMembers.address(99), "elsewhere"),
                    HostedReplicaSets.NONE,
                    (to, request, time) -> {
                        sent.add(ReplicaSetRequestEncoding.decode(request));
                        answers.add(new CompletableFuture<>());
                        return Pending.from(answers.get(answers.size() - 1));
                    },
                    ScriptedMembers.brief()),
            new KnownLeader(),
            new SeenIndex());

    private void answer(int request, byte[] content) {
        answers.get(request)
                .complete(new ReplicaSetAnswer(ScriptedMembers.address(1), 7, new AnswerEncoding.Given<>(content))
                        .encode());
    }

    private static byte[] done(int count, long ticket) {
        byte[] result = ResultEncoding.encode(new AnswerEncoding.Given<Result>(Result.Done.DONE));
        return ResultList.encode(Collections.nCopies(count, result), ticket);
    }

    private static byte[] items(int count) {
        return ReadEncoding.encodeItems(new AnswerEncoding.Given<>(new ArrayList<>(Collections.nCopies(count, ITEM))));
    }

    private List<Pending<Result>> write(int count) {
        List<Pending<Result>> begun = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            begun.add(requests.begin(WRITE));
        }
        return begun;
    }

    private static List<Pending<?>> ended(List<? extends Pending<?>> begun) {
        List<Pending<?>> ended = new ArrayList<>();
        begun.forEach(each -> each.onEnd(() -> ended.add(each)));
        return ended;
    }

    private static ErrorCode refusal(Pending<? extends @Nullable Object> pending) {
        return catchThrowableOfType(StoreException.class, pending::get).code();
    }

    @Test
    void whatComesWhileOthersAreAnsweredGoesTogether() {
        List<Pending<Result>> begun = write(10);
        assertThat(sent).hasSize(2);
        List<Pending<?>> ended = ended(begun);
        answer(0, done(1, ResultList.NO_REST));
        assertThat(ended).containsExactly(begun.get(0));
        assertThat(((ReplicaSetRequest.Propose) sent.get(2)).commands()).hasSize(8);
        answer(2, done(8, ResultList.NO_REST));
        assertThat(ended).hasSize(9);
        assertThat(begun.get(9).get()).isEqualTo(Result.Done.DONE);
    }

    @Test
    void resultsThatDoNotFitIntoAnAnswerAreAskedForAgain() {
        List<Pending<Result>> begun = write(5);
        answer(0, done(1, ResultList.NO_REST));
        List<Pending<?>> ended = ended(begun);
        answer(2, done(2, 42));
        assertThat(sent.get(3)).isEqualTo(new ReplicaSetRequest.Rest(1, 42));
        assertThat(ended).hasSize(3);
        answer(3, done(1, ResultList.NO_REST));
        assertThat(ended).hasSize(4);
    }

    @Test
    void aWriteWhoseAnswerIsLostIsOfUnknownOutcomeAndTheNextIsSent() {
        List<Pending<Result>> begun = write(4);
        answers.get(0).completeExceptionally(new StoreException(ErrorCode.UNKNOWN_OUTCOME, "no answer"));
        assertThat(refusal(begun.get(0))).isEqualTo(ErrorCode.UNKNOWN_OUTCOME);
        assertThat(sent).hasSize(3);
        answer(2, done(1, ResultList.NO_REST));
        assertThat(refusal(begun.get(3))).isEqualTo(ErrorCode.UNKNOWN_OUTCOME);
    }

    @Test
    void aReadThatWasNotAnsweredIsLeftToSomebodyWhoCanWait() {
        List<Pending<@Nullable Item>> begun = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            begun.add(requests.begin(KEY, true));
        }
        answers.get(0).completeExceptionally(new StoreException(ErrorCode.UNKNOWN_OUTCOME, "no answer"));
        assertThat(refusal(begun.get(0))).isEqualTo(ErrorCode.UNAVAILABLE);
        answer(1, items(1));
        assertThat(begun.get(1).get()).isEqualTo(ITEM);
        // Only two of three items fitted into the answer.
        answer(2, items(2));
        assertThat(begun.get(3).get()).isEqualTo(ITEM);
        assertThat(refusal(begun.get(4))).isEqualTo(ErrorCode.UNAVAILABLE);
    }
}
