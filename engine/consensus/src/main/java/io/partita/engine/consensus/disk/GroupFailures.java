package io.partita.engine.consensus.disk;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.error.RaftError;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.network.HostAndPort;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Failures of a group, as failures of the store. UNAVAILABLE: nothing happened, and the caller can ask again, at the
 * leader if it is known. UNKNOWN_OUTCOME: the write may or may not have happened, and the caller must read before it
 * repeats a write that must not happen twice.
 */
public final class GroupFailures {
    /** What JRaft says before it takes a proposal into its log; after that it uses the same code with other words. */
    private static final String NOT_LEADER = "Is not leader.";

    private static final String OTHER_TERM = "expected_term=";

    private GroupFailures() {}

    /**
     * The refusal of a member that does not lead.
     *
     * @param leader the member to ask instead, if it is known
     */
    public static StoreException notLeader(String group, @Nullable HostAndPort leader) {
        return new StoreException(
                ErrorCode.UNAVAILABLE,
                "This member does not lead the group " + group + ", "
                        + (leader == null ? "and the group has no leader at the moment" : leader + " does"));
    }

    public static StoreException closed(String group) {
        return new StoreException(ErrorCode.UNAVAILABLE, "This member of the group " + group + " is closed");
    }

    public static StoreException halted(String group, StoreException cause) {
        return new StoreException(
                ErrorCode.UNAVAILABLE,
                "This member of the group " + group + " has stopped: " + cause.getMessage(),
                cause);
    }

    public static StoreException busy(String group, String why) {
        return new StoreException(
                ErrorCode.THROTTLED, "The group " + group + " has too many writes under way; try again: " + why);
    }

    public static StoreException unknown(String group, String why, @Nullable Throwable cause) {
        return new StoreException(
                ErrorCode.UNKNOWN_OUTCOME,
                "This write may or may not have happened in the group " + group + ": " + why,
                cause);
    }

    /** For a proposal that JRaft gave back. Unless JRaft certainly refused it, it may still happen. */
    public static StoreException ofProposal(String group, Status status, @Nullable HostAndPort leader) {
        String text = String.valueOf(status.getErrorMsg());
        RaftError error = status.getRaftError();
        if (error == RaftError.EPERM && (text.equals(NOT_LEADER) || text.startsWith(OTHER_TERM))) {
            return notLeader(group, leader);
        } else if (error == RaftError.EBUSY) {
            return text.contains("transferring") ? notLeader(group, null) : busy(group, text);
        } else if (error == RaftError.ENODESHUTDOWN) {
            return closed(group);
        }
        return unknown(group, "no majority has confirmed it: " + text, null);
    }

    public static StoreException ofRead(String group, Status status) {
        return new StoreException(
                ErrorCode.UNAVAILABLE,
                "The group " + group + " has no leader that answers; try again in a few seconds: "
                        + status.getErrorMsg());
    }

    public static StoreException ofMembership(String group, Status status) {
        RaftError error = status.getRaftError();
        boolean refused = error == RaftError.EBUSY || error == RaftError.EINVAL || error == RaftError.ECATCHUP;
        return new StoreException(
                refused ? ErrorCode.UNAVAILABLE : ErrorCode.UNKNOWN_OUTCOME,
                "The members of the group " + group + " were not changed: " + status.getErrorMsg());
    }

    public static StoreException damagedLog(String what) {
        return new StoreException(
                ErrorCode.CORRUPTION,
                "The log of a group is damaged: " + what
                        + ". Remove this member from the group, and add it again with an empty directory.");
    }

    static StoreException damagedSnapshot(Path directory, String what) {
        return new StoreException(
                ErrorCode.CORRUPTION, "The snapshot in " + directory + " is not as it was written: " + what);
    }

    static StoreException foreign(Path directory, String what) {
        return new StoreException(ErrorCode.FOREIGN_DATA, "The directory " + directory + " " + what);
    }
}
