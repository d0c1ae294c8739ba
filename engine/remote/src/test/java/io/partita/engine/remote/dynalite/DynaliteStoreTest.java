package io.partita.engine.remote.dynalite;

import static io.partita.engine.api.contract.Samples.item;
import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.contract.ItemStoreContract;
import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.request.RequestToken;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.remote.difference.KnownDifferences;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("dynalite")
@ExtendWith(KnownDifferences.class)
final class DynaliteStoreTest extends ItemStoreContract {
    private final Dynalite dynalite = Dynalite.start();

    @Override
    protected ItemStore open() {
        return dynalite.store();
    }

    @Override
    public boolean hasBackups() {
        return false;
    }

    @Override
    public boolean hasStreams() {
        return false;
    }

    @Test
    void transactionsOfSeveralItemsAreRefused() {
        String table = table(Samples.PK);
        WriteRequest one = new WriteRequest.Put(table, item("pk", "a"), WriteOptions.DEFAULT);
        WriteRequest other = new WriteRequest.Put(table, item("pk", "b"), WriteOptions.DEFAULT);
        for (RequestToken token : Arrays.asList(null, new RequestToken("token"))) {
            refused(
                    ErrorCode.NOT_SUPPORTED,
                    "an endpoint of the DynamoDB protocol has no transactions of several items",
                    () -> store().transactWrite(new TransactWriteRequest(List.of(one, other), token)));
        }
        assertThat(store().capabilities().transactions()).isFalse();
        assertThat(scanAll(table, null)).isEmpty();
    }

    @AfterAll
    void stop() {
        dynalite.close();
    }
}
