package io.partita.faults.world;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Operand;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.RequestToken;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes items whose values only rise. So a condition makes a write safe to repeat, and it happens once despite faults. */
final class RisingValues {
    private RisingValues() {}

    /** Several items are written in a transaction. */
    static void write(WorldCluster cluster, List<Item> items, @Nullable RequestToken token) {
        List<WriteRequest> writes = items.stream().map(RisingValues::put).toList();
        for (int attempt = 1; !isWritten(cluster, new TransactWriteRequest(writes, token)); attempt++) {
            assertThat(attempt).as(() -> "attempts at " + items).isLessThan(1_000);
            cluster.network().scheduler().pause(Duration.ofMillis(50));
        }
    }

    private static WriteRequest put(Item item) {
        Condition isOlder = new Condition.Not(new Condition.Comparison(
                Condition.Comparator.GREATER_OR_EQUAL, Path.of("v"), new Operand.Constant(item.get("v"))));
        return new WriteRequest.Put(Schema.TABLE, item, WriteOptions.onlyIf(isOlder));
    }

    private static boolean isWritten(WorldCluster cluster, TransactWriteRequest request) {
        try {
            new Asking<>(
                            cluster,
                            cluster.anySite(),
                            node -> request.writes().size() == 1
                                    ? node.store().write(request.writes().get(0))
                                    : node.store().transactWrite(request))
                    .answer();
            return true;
        } catch (StoreException failure) {
            return Stream.concat(Stream.of(failure), failure.reasons().stream().map(StoreException.Reason::failure))
                    .anyMatch(each -> each != null && each.code() == ErrorCode.CONDITIONAL_CHECK_FAILED);
        }
    }
}
