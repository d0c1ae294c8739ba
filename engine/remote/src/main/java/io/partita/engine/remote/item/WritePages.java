package io.partita.engine.remote.item;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.remote.client.CallEffect;
import io.partita.engine.remote.client.Nodes;
import io.partita.engine.remote.client.OtherTarget;
import io.partita.engine.remote.error.ServiceErrors;
import io.partita.engine.remote.probe.EndpointProbe;
import io.partita.engine.remote.table.KnownKeys;
import io.partita.engine.remote.table.RecentSchemas;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import software.amazon.awssdk.services.dynamodb.model.BatchExecuteStatementResponse;
import software.amazon.awssdk.services.dynamodb.model.BatchStatementResponse;
import software.amazon.awssdk.services.dynamodb.model.ConsumedCapacity;

/**
 * Independent writes. A Partita server takes many in a request: {@code Partita_20261101.WriteItems}, with {@code {"Writes":
 * [{"PutItem": {...}}, {"UpdateItem": {...}}, {"DeleteItem": {...}}]}}, each as if it was sent alone; it answers as
 * BatchExecuteStatement does. The next request is sent when one is answered, so that writes on one item keep their order.
 * Others take them one by one. Safe to share between threads.
 */
public final class WritePages {

    private final Nodes nodes;
    private final KnownKeys knownKeys;
    private final RecentSchemas schemas;
    private final EndpointProbe probe;
    private final ConcurrentWrites singles;
    private final SecondAttempts secondAttempts;

    /** @param singles does what cannot go together */
    public WritePages(
            Nodes nodes, KnownKeys knownKeys, EndpointProbe probe, RecentSchemas schemas, ConcurrentWrites singles) {
        this.nodes = nodes;
        this.knownKeys = knownKeys;
        this.schemas = schemas;
        this.probe = probe;
        this.singles = singles;
        this.secondAttempts = new SecondAttempts(singles, knownKeys);
    }

    /** As many outcomes as writes, in their order. */
    public List<WriteOutcome> write(List<WriteRequest> writes) {
        List<WriteOutcome> outcomes = new ArrayList<>(writes.size());
        while (outcomes.size() < writes.size()) {
            List<WriteRequest> left = writes.subList(outcomes.size(), writes.size());
            outcomes.addAll(
                    left.size() > 1 && takesPages() && !schemas.checks(left.get(0))
                            ? writePage(left)
                            : singles.write(left));
        }
        return outcomes;
    }

    private boolean takesPages() {
        try {
            return probe.isPartita();
        } catch (StoreException unknown) {
            // The writes themselves are told what is wrong.
            return false;
        }
    }

    /** Does as many of the writes as one page holds, from the first on, and at least one. */
    private List<WriteOutcome> writePage(List<WriteRequest> writes) {
        WritePage page = new WritePage(knownKeys);
        try {
            for (WriteRequest write : writes) {
                if (schemas.checks(write) || !page.add(write)) {
                    break;
                }
            }
        } catch (StoreException noTable) {
            // The page ends before this write, which is told alone what is wrong.
        }
        return page.writes().size() < 2 ? singles.write(writes.subList(0, 1)) : send(page);
    }

    private List<WriteOutcome> send(WritePage page) {
        byte[] body = page.finish();
        List<WriteOutcome> outcomes;
        try {
            outcomes = outcomes(nodes.call(
                    CallEffect.WRITE,
                    Nodes.resource(page.writes().stream().map(WriteRequest::table)),
                    client -> client.batchExecuteStatement(
                            request -> request.overrideConfiguration(OtherTarget.own("WriteItems", body)))));
        } catch (StoreException failure) {
            return withoutAnswer(page.writes(), failure);
        }
        if (outcomes.size() != page.writes().size()) {
            return withoutAnswer(
                    page.writes(),
                    new StoreException(
                            ErrorCode.UNKNOWN_OUTCOME,
                            nodes.name() + " answered " + outcomes.size() + " of "
                                    + page.writes().size() + " writes; each may or may not have been done"));
        }
        IntStream.range(0, outcomes.size())
                .filter(i -> outcomes.get(i) instanceof WriteOutcome.Failed failed
                        && failed.failure().code() == ErrorCode.THROTTLED)
                .mapToObj(i -> page.writes().get(i).table())
                .distinct()
                .forEach(nodes::slowDown);
        secondAttempts.make(page, outcomes);
        return outcomes;
    }

    private List<WriteOutcome> withoutAnswer(List<WriteRequest> writes, StoreException failure) {
        if (failure.code() != ErrorCode.VALIDATION) {
            return writes.stream()
                    .<WriteOutcome>map(write -> new WriteOutcome.Failed(failure))
                    .toList();
        }
        // Nothing was done. If something in the request could not even be read, that is to be the matter of one write.
        return singles.write(writes);
    }

    private static List<WriteOutcome> outcomes(BatchExecuteStatementResponse response) {
        Iterator<ConsumedCapacity> consumed = response.consumedCapacity().iterator();
        List<WriteOutcome> outcomes = new ArrayList<>(response.responses().size());
        for (BatchStatementResponse each : response.responses()) {
            outcomes.add(
                    each.error() == null
                            ? new WriteOutcome.Done(RemoteItemWrites.written(each.item(), consumed.next()))
                            : new WriteOutcome.Failed(ServiceErrors.of(each.error())));
        }
        return outcomes;
    }
}
