package io.partita.engine.consensus.encoding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.partitions.command.CatalogCommand;
import io.partita.engine.partitions.command.Result;
import io.partita.tck.fixtures.Seeds;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class ResultEncodingTest {
    private final Damage damage = new Damage(ResultEncodingTest::readAll);

    private static RandomRecords random() {
        long seed = Seeds.one();
        return new RandomRecords(seed);
    }

    private static AnswerEncoding<Result> next(RandomRecords random) {
        return random.answer(() -> random.next(Result.class));
    }

    private static void readAll(byte[] bytes) {
        assertThat(Descriptions.of(ResultEncoding.decode(bytes))).isNotEmpty();
    }

    @Test
    void answersComeBackAsTheyWere() {
        RandomRecords random = random();
        for (int i = 0; i < 4_000; i++) {
            AnswerEncoding<Result> answer = next(random);
            byte[] bytes = ResultEncoding.encode(answer);
            AnswerEncoding<Result> decoded = ResultEncoding.decode(bytes);
            assertThat(Descriptions.of(decoded)).isEqualTo(Descriptions.of(answer));
            assertThat(ResultEncoding.encode(decoded)).isEqualTo(bytes);
        }
        assertThat(random.made()).containsAll(SealedTypes.permitted(Result.class));
    }

    @Test
    void aTransactionThatReplacesMoreThanAResultHoldsLosesOnlyItems() {
        Item large = Item.of(Map.of("text", AttributeValue.of("x".repeat(390_000))));
        Result result = new Result.WrittenTogether(Collections.nCopies(100, new Result.Written(large, null, 7)));
        Result decoded = ResultEncoding.decode(ResultEncoding.encode(new AnswerEncoding.Given<>(result)))
                .get();
        List<Result.Written> writes = ((Result.WrittenTogether) decoded).writes();
        assertThat(writes).hasSize(100).allMatch(written -> written.collectionBytes() == 7);
        assertThat(writes.get(0).before()).isEqualTo(large);
        assertThat(writes.get(99).before()).isNull();
    }

    @Test
    void damageIsFoundOrIsAnotherAnswer() {
        RandomRecords random = random();
        for (int i = 0; i < 10_000; i++) {
            byte[] bytes = ResultEncoding.encode(next(random));
            damage.flip(bytes, random.random(), "case " + i);
            damage.forge(bytes, random.random());
        }
    }

    @Test
    void noBeginningOfAnAnswerIsAnAnswer() {
        for (AnswerEncoding<Result> answer : Examples.results()) {
            damage.cut(ResultEncoding.encode(answer), Descriptions.of(answer));
        }
    }

    @Test
    void theReasonIsThrownWhereTheResultIsAskedFor() {
        StoreException reason = StoreException.conditionFailed(Samples.item("pk", "a"));
        AnswerEncoding<Result> decoded =
                ResultEncoding.decode(ResultEncoding.encode(new AnswerEncoding.Refused<>(reason)));
        StoreException thrown = catchThrowableOfType(StoreException.class, decoded::get);
        assertThat(thrown.code()).isEqualTo(ErrorCode.CONDITIONAL_CHECK_FAILED);
        assertThat(thrown).hasMessage("The conditional request failed");
        assertThat(Objects.requireNonNull(thrown.item())).isEqualTo(Samples.item("pk", "a"));
    }

    @Test
    void aReasonThatCitesHalfACharacterArrives() {
        StoreException reason = StoreException.validation("no attribute \uD83D, sorry");
        AnswerEncoding<Result> decoded =
                ResultEncoding.decode(ResultEncoding.encode(new AnswerEncoding.Refused<>(reason)));
        assertThatThrownBy(decoded::get).hasMessage("no attribute ?, sorry");
    }

    @Test
    void aCommandIsNoAnswer() {
        byte[] command = CommandEncoding.encode(new CatalogCommand.DropTable("table"));
        StoreException e = catchThrowableOfType(StoreException.class, () -> ResultEncoding.decode(command));
        assertThat(e.code()).isEqualTo(ErrorCode.CORRUPTION);
        assertThat(e).hasMessage("An answer to a command is damaged: no result is of the kind 17");
    }

    @Test
    void aRunKeepsTheRefusalOfEachWrite() {
        Item met = Samples.item("pk", "a");
        Result.WrittenEach.Outcome done = new Result.WrittenEach.Outcome(new Result.Written(null, met, 7), null);
        Result result = new Result.WrittenEach(
                List.of(done, new Result.WrittenEach.Outcome(null, StoreException.conditionFailed(met))));

        Result.WrittenEach decoded =
                (Result.WrittenEach) ResultEncoding.decode(ResultEncoding.encode(new AnswerEncoding.Given<>(result)))
                        .get();

        assertThat(decoded.outcomes()).hasSize(2).startsWith(done);
        assertThat(decoded.outcomes().get(1).refusal().item()).isEqualTo(met);
    }
}
