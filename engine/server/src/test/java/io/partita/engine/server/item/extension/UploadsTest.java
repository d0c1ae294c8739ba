package io.partita.engine.server.item.extension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.TransactionLimit;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The parts of large transactions, between their requests. */
class UploadsTest {
    private static final TransactionLimit LIMIT = new TransactionLimit(10, 1_000);

    private final List<Runnable> timers = new ArrayList<>();
    private final Uploads uploads = new Uploads(300, (delay, task) -> timers.add(task));

    private static Uploads.Part part(String table, long bytes) {
        WriteRequest write = new WriteRequest.Delete(table, PrimaryKey.of(AttributeValue.of(1)), WriteOptions.DEFAULT);
        return new Uploads.Part(List.of(write, write), bytes, 100);
    }

    private static void assertRefused(ErrorCode code, String text, Runnable step) {
        StoreException refusal = catchThrowableOfType(StoreException.class, step::run);
        assertThat(refusal).hasMessageContaining(text);
        assertThat(refusal.code()).isEqualTo(code);
    }

    @Test
    void aPartThatComesAgainReplacesItselfAndLaterOnes() {
        uploads.add("t", 0, part("a", 1), LIMIT);
        uploads.add("t", 2, part("b", 1), LIMIT);
        uploads.add("t", 4, part("c", 1), LIMIT);
        uploads.add("t", 2, part("d", 1), LIMIT);
        assertThat(uploads.writes("t", 4)).extracting(WriteRequest::table).containsExactly("a", "a", "d", "d");
    }

    @Test
    void aGapIsRefused() {
        uploads.add("t", 0, part("a", 1), LIMIT);
        assertRefused(ErrorCode.UNAVAILABLE, "2 of the first 4", () -> uploads.add("t", 4, part("b", 1), LIMIT));
        assertRefused(ErrorCode.UNAVAILABLE, "0 of the first 2", () -> uploads.add("other", 2, part("b", 1), LIMIT));
    }

    @Test
    void tooManyBytesAreRefusedAtThePartThatHasThem() {
        uploads.add("t", 0, part("a", 600), LIMIT);
        assertRefused(
                ErrorCode.VALIDATION,
                "1200 bytes together, and the most is 1000",
                () -> uploads.add("t", 2, part("a", 600), LIMIT));
    }

    @Test
    void anAbandonedUploadGivesItsRoomBack() {
        uploads.add("dead", 0, part("a", 1), LIMIT);
        uploads.add("slow", 0, part("a", 1), LIMIT);
        uploads.add("slow", 2, part("a", 1), LIMIT);
        assertRefused(
                ErrorCode.THROTTLED,
                "400 bytes of the server's heap, and the most is 300",
                () -> uploads.add("new", 0, part("a", 1), LIMIT));

        timers.get(0).run();
        timers.get(1).run();

        uploads.add("new", 0, part("a", 1), LIMIT);
        assertThat(uploads.writes("slow", 4)).hasSize(4);
        assertRefused(ErrorCode.UNAVAILABLE, "0 of the first 2", () -> uploads.writes("dead", 2));
    }
}
