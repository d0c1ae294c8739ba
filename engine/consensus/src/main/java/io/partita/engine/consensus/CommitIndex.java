package io.partita.engine.consensus;

import com.alipay.sofa.jraft.core.BallotBox;
import com.alipay.sofa.jraft.core.NodeImpl;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/**
 * The index of the last entry that a member knows to be committed. JRaft's own getter reports an entry only once the applying thread has
 * reached it, by which time a follower may have shown it. So this asks the ballot box, which JRaft keeps private. Safe for any number of threads.
 */
final class CommitIndex {

    private static final VarHandle BALLOT_BOX = ballotBox();

    private final BallotBox ballots;

    /** @param node has been initialized */
    CommitIndex(NodeImpl node) {
        this.ballots = (BallotBox) BALLOT_BOX.get(node);
    }

    private static VarHandle ballotBox() {
        try {
            return MethodHandles.privateLookupIn(NodeImpl.class, MethodHandles.lookup())
                    .findVarHandle(NodeImpl.class, "ballotBox", BallotBox.class);
        } catch (ReflectiveOperationException otherVersion) {
            throw new LinkageError("This version of JRaft keeps its commit index elsewhere", otherVersion);
        }
    }

    long get() {
        return ballots.getLastCommittedIndex();
    }
}
