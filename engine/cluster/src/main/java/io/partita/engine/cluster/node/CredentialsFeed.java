package io.partita.engine.cluster.node;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.command.MetadataCommand;
import io.partita.engine.partitions.metadata.SealedCredentials;
import java.util.function.Consumer;

/** Gives the credentials of a cluster to the server in front of a node. Safe for any number of threads. */
public final class CredentialsFeed {
    private final ClusterView view;
    private final NodeAdmission admission;
    private volatile Consumer<SealedCredentials> check = proposed -> {};
    private volatile Runnable adoption = () -> {};

    CredentialsFeed(ClusterView view, NodeAdmission admission) {
        this.admission = admission;
        this.view = view;
    }

    /** The latest that this node has heard of. */
    public SealedCredentials known() {
        return view.state().credentials();
    }

    /** Whether this node has founded a cluster with users, which takes its first credentials from any founder. */
    public boolean isFounder() {
        return admission.isFounder();
    }

    /**
     * Gives the cluster its first credentials.
     *
     * @throws StoreException RESOURCE_IN_USE if it has some
     */
    public void storeFirst(byte[] sealed) {
        view.change(new MetadataCommand.StoreCredentials(SealedCredentials.NONE.next(sealed)));
    }

    /**
     * Makes one attempt to learn every change that was made before the call.
     *
     * @throws StoreException if the metadata set is out of reach
     */
    public void catchUp() {
        view.catchUpOnce();
    }

    /**
     * Answers an operator's commands from now on. Both listeners refuse with a {@link StoreException}.
     *
     * @param ofProposal tries the key of this node
     * @param ofChange catches up, and puts the credentials in force
     */
    public void listen(Consumer<SealedCredentials> ofProposal, Runnable ofChange) {
        check = ofProposal;
        adoption = ofChange;
    }

    void answer(SealedCredentials proposed) {
        if (proposed.exist()) {
            admission.checkHasUsers();
            check.accept(proposed);
        } else {
            adoption.run();
        }
    }
}
