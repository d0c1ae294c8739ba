package io.partita.engine.partitions.partition.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.FaultyStore;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.RepeatableRequest;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.TransactionCommand.AdvanceLedger;
import io.partita.engine.partitions.command.TransactionCommand.BeginTransaction;
import io.partita.engine.partitions.command.TransactionCommand.DecideTransaction;
import io.partita.engine.partitions.command.TransactionCommand.ForgetDecision;
import io.partita.engine.partitions.command.TransactionId;
import io.partita.engine.partitions.keyspace.SystemKeys;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.partition.staging.StagedWrites;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the ledger answers to a request that comes again, and when it is full. */
final class RequestTokensTest {
    private static final long NOON = Duration.ofHours(12).toMillis();
    private static final List<Integer> SIZES = List.of(100, 9000);

    private final Replica replica = Replica.open(new FaultyStore(), 0);

    private Result apply(Command command) {
        long index = replica.appliedIndex() + 1;
        Result result = replica.stage(index, command);
        replica.commit(index, false);
        return result;
    }

    private static RepeatableRequest request(String content) {
        return new RepeatableRequest("token", content.getBytes(StandardCharsets.UTF_8), 0);
    }

    private static TransactionId id(int transaction) {
        return new TransactionId(NOON, transaction);
    }

    private Result begin(String content, int transaction) {
        return apply(new BeginTransaction(id(transaction), request(content)));
    }

    private StoreException refused(String content, int transaction) {
        return catchThrowableOfType(StoreException.class, () -> begin(content, transaction));
    }

    private Result commit(int transaction) {
        return apply(new DecideTransaction(id(transaction), true, List.of(), request("writes"), SIZES));
    }

    private void store(LedgerState state) {
        StagedWrites writes = new StagedWrites(replica.store());
        state.stage(writes);
        replica.store().commit(writes.batch());
    }

    @Test
    void aRequestIsInProgressUntilItIsDecided() {
        assertThat(begin("writes", 1)).isEqualTo(Result.Done.DONE);
        StoreException repeated = refused("writes", 2);
        assertThat(repeated.code()).isEqualTo(ErrorCode.TRANSACTION_IN_PROGRESS);
        assertThat(repeated).hasMessage("The transaction with the given request token is already in progress");
        assertThat(refused("other writes", 3).code()).isEqualTo(ErrorCode.TOKEN_MISMATCH);

        assertThat(commit(1)).isEqualTo(new Result.Decided(true));
        assertThat(begin("writes", 4)).isEqualTo(new Result.Repeated(SIZES));
        assertThat(refused("other writes", 5).code()).isEqualTo(ErrorCode.TOKEN_MISMATCH);
    }

    @Test
    void aCancelledRequestFreesItsToken() {
        begin("writes", 1);
        assertThat(apply(DecideTransaction.cancel(id(1)))).isEqualTo(new Result.Decided(false));
        assertThat(begin("other writes", 2)).isEqualTo(Result.Done.DONE);
    }

    @Test
    void aRequestWhoseCoordinatorIsLostMayBeginAgainAndTheFirstCannotCommit() {
        begin("writes", 1);
        apply(DecideTransaction.cancel(id(1)));
        assertThat(begin("writes", 2)).isEqualTo(Result.Done.DONE);
        assertThat(commit(1)).isEqualTo(new Result.Decided(false));
        assertThat(commit(2)).isEqualTo(new Result.Decided(true));
    }

    @Test
    void aTransactionThatOutlivesItsTokenCannotCommit() {
        begin("writes", 1);
        apply(new AdvanceLedger(NOON));
        assertThat(begin("writes", 2)).isEqualTo(Result.Done.DONE);
        assertThat(commit(1)).isEqualTo(new Result.Decided(false));
        assertThat(commit(2)).isEqualTo(new Result.Decided(true));
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 609_500, 610_000, 1_700_000_000_000L})
    void aTokenIsFreeTenMinutesAfterTheEnd(long began) {
        apply(new AdvanceLedger(began));
        begin("writes", 1);
        long end = began + 1_000;
        apply(new AdvanceLedger(end));
        commit(1);
        apply(new AdvanceLedger(end + 610_000));
        assertThat(begin("writes", 2)).isEqualTo(new Result.Repeated(SIZES));
        apply(new AdvanceLedger(end + 610_001));
        assertThat(begin("other writes", 3)).isEqualTo(Result.Done.DONE);
    }

    @Test
    void expiredTokensLeaveTheStore() {
        begin("writes", 1);
        commit(1);
        apply(new ForgetDecision(id(1)));
        assertThat(LedgerState.read(replica.store())).isEqualTo(new LedgerState(0, 0, 1, 0));
        apply(new AdvanceLedger(LedgerState.MEMORY));
        assertThat(replica.store().get(SystemKeys.request(0, "token"))).isNotNull();
        apply(new AdvanceLedger(2 * LedgerState.MEMORY));
        assertThat(replica.store().get(SystemKeys.request(0, "token"))).isNull();
        assertThat(LedgerState.read(replica.store()).hasTokens()).isFalse();
    }

    @Test
    void aLedgerFullOfTokensAnswersRepetitionsAndThrottlesOthersUntilTheNextPeriod() {
        store(new LedgerState(0, 0, Ledger.MOST_TOKENS - 1, 0));
        begin("writes", 1);
        assertThat(commit(1)).isEqualTo(new Result.Decided(true));
        assertThat(begin("writes", 2)).isEqualTo(new Result.Repeated(SIZES));

        Command other = new BeginTransaction(id(3), new RepeatableRequest("other", new byte[1], 0));
        assertThat(catchThrowableOfType(StoreException.class, () -> apply(other))
                        .code())
                .isEqualTo(ErrorCode.THROTTLED);
        apply(new AdvanceLedger(LedgerState.MEMORY));
        assertThat(apply(other)).isEqualTo(Result.Done.DONE);
    }

    @Test
    void aLedgerFullOfTransactionsThrottlesUntilOneEnds() {
        store(new LedgerState(0, Ledger.MOST_TRANSACTIONS - 1, 0, 0));
        apply(new BeginTransaction(id(1), null));
        assertThat(refused("writes", 2).code()).isEqualTo(ErrorCode.THROTTLED);
        apply(DecideTransaction.cancel(id(1)));
        assertThat(begin("writes", 3)).isEqualTo(Result.Done.DONE);
    }
}
