package io.partita.session.wire;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.table.DatabaseHome;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.session.DrawnNumbers;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SettingCall;
import java.util.List;

/**
 * The answer to a {@link SessionRequest}.
 *
 */
public record Reply(Payload payload, Effects effects, Standing standing) {
    /**
     * What the execution has done so far beside its result.
     *
     * @param definition has a place in the messages of revision 4, but no reader
     * @param readUnits with those of samples and checks, which the tally lacks
     */
    public record Effects(
            Execution.Tally tally,
            List<Execution.Warning> warnings,
            DrawnNumbers.Values drawn,
            long definition,
            List<SettingCall> settingCalls,
            double readUnits,
            double writeUnits) {
        public static final Effects NONE =
                new Effects(Execution.Tally.NOTHING, List.of(), DrawnNumbers.Values.NONE, 0, List.of(), 0, 0);
    }

    /**
     * The session after the request.
     *
     * @param isEmpty whether the client loses nothing if it leaves
     */
    public record Standing(Held held, int openResults, boolean isEmpty, DatabaseHome home) {
        public static final Standing NEW = new Standing(Held.NOTHING, 0, true, DatabaseHome.NONE);
    }

    /** Whether the request, or each entry of its batch, has failed because the node cannot reach the data. */
    public boolean isCutOff() {
        return payload instanceof Payload.Each each
                ? !each.results().isEmpty() && each.results().stream().allMatch(Reply::isCutOff)
                : isCutOff(payload);
    }

    private static boolean isCutOff(Payload one) {
        Failure failure = one instanceof Payload.Failed failed
                ? failed.failure()
                : one instanceof Payload.Rows rows ? rows.failure() : null;
        return failure != null
                && failure.code() == QueryErrorCode.STORE
                && failure.storeCode() == ErrorCode.UNAVAILABLE;
    }

    /** The payload, unless it is a failure, which is thrown. */
    public Payload orThrow() {
        if (payload instanceof Payload.Failed failed) {
            throw failed.failure().exception();
        }
        return payload;
    }

    /** What the transaction of the session has after the request. */
    public enum Held {
        /** Nothing, so it can go on at another node. */
        NOTHING,
        /** Only savepoints or a snapshot. */
        STATE,
        /** Writes, locks, or reads that its commit checks. */
        WORK,
        /** Work in a draft, which may hold tables. */
        DRAFT;

        public boolean isWork() {
            return this == WORK || this == DRAFT;
        }
    }
}
