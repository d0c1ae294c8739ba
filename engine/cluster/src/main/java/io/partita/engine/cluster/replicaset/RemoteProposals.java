package io.partita.engine.cluster.replicaset;

import io.partita.engine.api.Pending;
import io.partita.engine.consensus.encoding.AnswerEncoding;
import io.partita.engine.partitions.command.Result;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Commands that were sent to another process together. Whoever waits for the first result reads them all. */
final class RemoteProposals {
    private final RemoteReplica replica;
    private final int count;
    private final Pending<byte[]> sent;
    private @Nullable List<AnswerEncoding<Result>> results;

    RemoteProposals(RemoteReplica replica, int count, Pending<byte[]> sent) {
        this.replica = replica;
        this.count = count;
        this.sent = sent;
    }

    synchronized Result await(int position) {
        if (results == null) {
            results = replica.results(sent, count);
        }
        return results.get(position).get();
    }
}
