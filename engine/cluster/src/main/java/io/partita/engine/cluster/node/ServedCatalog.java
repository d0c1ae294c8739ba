package io.partita.engine.cluster.node;

import io.partita.engine.api.OldestPeer;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.table.DatabaseHome;
import io.partita.engine.cluster.replicaset.Waiting;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.metadata.FeatureLevel;
import io.partita.engine.partitions.routing.lookup.CatalogSource;
import java.time.Duration;

/**
 * The catalog for the work of clients. It knows no table until the cluster has reached {@link FeatureLevel#OLDEST_PEER}. So every request
 * asks for a fresh catalog, which waits some seconds for that level and then fails with UNAVAILABLE.
 */
record ServedCatalog(ClusterView view, NodeAdmission admission, Waiting waiting) implements CatalogSource {
    static final String OBSTACLE = "the cluster has the data of a release before " + OldestPeer.RELEASE
            + ", and upgrades it when all its nodes have started";

    private static final int ATTEMPTS = 200;
    private static final Duration PAUSE = Duration.ofMillis(50);

    @Override
    public Catalog catalog() {
        return admission.serves() ? view.catalog() : Catalog.EMPTY;
    }

    @Override
    public Catalog refreshed() {
        for (int attempt = 1; ; attempt++) {
            Catalog refreshed = view.refreshed();
            if (admission.serves()) {
                return refreshed;
            } else if (view.hasPeerLevel()) {
                admission.checkHasUsers();
            } else if (attempt == ATTEMPTS) {
                throw new StoreException(ErrorCode.UNAVAILABLE, "The node serves no clients yet: " + OBSTACLE);
            }
            waiting.pause(PAUSE);
        }
    }

    @Override
    public void awaitPublished() {
        view.awaitPublished();
    }

    @Override
    public void publish() {
        view.publish();
    }

    @Override
    public boolean follow(int attempts) {
        return view.follow(attempts);
    }

    @Override
    public boolean awaitCommit(int attempts) {
        return view.awaitCommit(attempts);
    }

    @Override
    public DatabaseHome homeOf(String table) {
        return view.homeOf(table);
    }
}
