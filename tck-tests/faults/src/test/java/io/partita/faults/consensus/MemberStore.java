package io.partita.faults.consensus;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.consensus.encoding.AnswerEncoding;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.storage.OrderedStore;
import io.partita.engine.storage.WriteBatch;
import io.partita.engine.storage.open.OrderedStores;
import io.partita.faults.defect.Defect;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A replica in a store without a log of its own: what was not flushed is lost in a crash, and made again from the group's log. */
final class MemberStore {
    private static final byte[] START = {};

    /** An entry has one command, which takes up to so many numbers, as in a group of Raft. */
    private static final long NUMBERS = 1_024;

    private final int replicaSetId;
    private final Defect defect;
    private OrderedStore flushed = OrderedStores.inMemory();
    private Replica replica;

    MemberStore(int replicaSetId, Defect defect) {
        this.defect = defect;
        this.replicaSetId = replicaSetId;
        this.replica = Replica.open(defect.store(OrderedStores.inMemory()), replicaSetId);
    }

    /** The index of the last entry that was applied. */
    long applied() {
        return replica.appliedIndex() / NUMBERS;
    }

    Replica replica() {
        return replica;
    }

    static OrderedStore copy(OrderedStore store) {
        OrderedStore copy = OrderedStores.inMemory();
        WriteBatch batch = new WriteBatch();
        try (OrderedStore.Entries entries = store.range(START, START, false)) {
            while (entries.next()) {
                batch.put(entries.key(), entries.value());
            }
        }
        copy.commit(batch);
        return copy;
    }

    /** Everything that was applied survives a crash from here on; returns up to which index. */
    long flush() {
        flushed = snapshot();
        return applied();
    }

    /** A copy of what was applied. */
    OrderedStore snapshot() {
        replica.recordProgress(replica.appliedIndex());
        return copy(replica.store());
    }

    /** What a crash leaves. */
    void reopen() {
        replica = Replica.open(defect.store(copy(flushed)), replicaSetId);
    }

    /** Takes a snapshot of another member for its own. */
    void install(OrderedStore snapshot) {
        flushed = snapshot;
        reopen();
    }

    /** Applies some entries, which follow on what was applied, in one batch; null for those that have no command. */
    List<@Nullable AnswerEncoding<Result>> apply(List<LogEntry> entries) {
        List<@Nullable AnswerEncoding<Result>> answers = new ArrayList<>(entries.size());
        long index = applied();
        for (LogEntry entry : entries) {
            index++;
            Command command = entry.command();
            answers.add(command == null ? null : stage(index * NUMBERS, command));
            if (command != null && command.standsAlone()) {
                replica.commit(index * NUMBERS + NUMBERS - 1, true);
            }
        }
        replica.commit(index * NUMBERS + NUMBERS - 1, true);
        return answers;
    }

    private AnswerEncoding<Result> stage(long number, Command command) {
        if (command.numbers() > NUMBERS) {
            throw new AssertionError("A command takes the numbers of the next entry");
        }
        if (command.standsAlone() || replica.needsCommit()) {
            replica.commit(number - 1, true);
        }
        try {
            return new AnswerEncoding.Given<>(replica.stage(number, command));
        } catch (StoreException refused) {
            if (refused.code().fault() == ErrorCode.Fault.STORE) {
                throw new AssertionError("A command was neither applied nor refused", refused);
            }
            return new AnswerEncoding.Refused<>(refused);
        }
    }
}
