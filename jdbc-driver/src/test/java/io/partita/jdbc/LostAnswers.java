package io.partita.jdbc;

import io.partita.engine.api.ForwardingStore;
import io.partita.engine.api.ItemStoreProvider;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.TransactWriteRequest;
import java.util.ServiceLoader;

/** A store in memory behind a network that loses transactions, or the answers to them. */
final class LostAnswers extends ForwardingStore {
    private int lostRequests;
    private int lostAnswers;
    private int received;
    private Runnable during = () -> {};

    LostAnswers() {
        super(ServiceLoader.load(ItemStoreProvider.class).stream()
                .map(ServiceLoader.Provider::get)
                .filter(provider -> provider.accepts(new StoreLocation.Memory()))
                .findFirst()
                .orElseThrow()
                .open(new StoreLocation.Memory()));
    }

    /** Loses the next transactions on their way there, and after them answers on their way back. */
    void lose(int requests, int answers) {
        lostRequests = requests;
        lostAnswers = answers;
    }

    /** Runs this while the next transactions are on their way. */
    void during(Runnable step) {
        during = step;
    }

    /** How many transactions have arrived. */
    int received() {
        return received;
    }

    @Override
    public Consumed commit(TransactWriteRequest request) {
        if (lostRequests > 0) {
            lostRequests--;
            throw lost();
        }
        received++;
        during.run();
        Consumed response = super.commit(request);
        if (lostAnswers > 0) {
            lostAnswers--;
            throw lost();
        }
        return response;
    }

    private static StoreException lost() {
        return new StoreException(ErrorCode.UNKNOWN_OUTCOME, "no answer came");
    }
}
