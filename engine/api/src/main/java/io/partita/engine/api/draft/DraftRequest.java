package io.partita.engine.api.draft;

import io.partita.engine.api.error.StoreException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A step of a draft. All else that a draft does is an ordinary request that names a {@linkplain ForkName fork}; a new table is created under
 * such a name. Each step may be repeated. One that needs the draft fails with TRANSACTION_CONFLICT if the engine has given it up.
 *
 * @param source the table or fork that the step begins with, or null
 * @param fork the fork that the step makes or merges, or null. It has the same table in its name as the source
 */
public record DraftRequest(
        Step step,
        String draft,
        @Nullable String source,
        @Nullable String fork) {
    /** The engine gives up a draft that has not been renewed for so long. */
    public static final Duration LEASE = Duration.ofSeconds(10);

    /** What is asked. */
    public enum Step {
        /** Comes before the first fork. */
        BEGIN,
        /** The same for a client within the process of a single engine. Its draft needs no lease, because both end together. */
        BEGIN_IN_PROCESS,
        /** Starts the lease again, if the draft has one. It fails unless the draft is open. */
        RENEW,
        /** Makes a fork with the definition and the rows of the source, which takes no writes as long as the fork reads it. */
        FORK,
        /** Gives a source that is itself a fork all that its fork has, and drops that fork. */
        MERGE,
        /** Finishes the draft if it is committed, and otherwise drops it. Work that no client can notice may go on afterwards. */
        END
    }

    public DraftRequest {
        ForkName.checkDraft(draft);
        if (step == Step.FORK || step == Step.MERGE) {
            checkForks(step, draft, String.valueOf(source), ForkName.parse(String.valueOf(fork)));
        }
        if ((step == Step.FORK || step == Step.MERGE) ? source == null : source != null || fork != null) {
            throw StoreException.validation("Only the steps FORK and MERGE name tables, and they name two");
        }
    }

    public DraftRequest(Step step, String draft) {
        this(step, draft, null, null);
    }

    private static void checkForks(Step step, String draft, String source, @Nullable ForkName fork) {
        ForkName earlier = ForkName.parse(source);
        if (fork == null
                || !fork.draft().equals(draft)
                || !fork.table().equals(ForkName.tableOf(source))
                || (earlier == null ? step == Step.MERGE : !earlier.draft().equals(draft))) {
            throw StoreException.validation("A fork has the id of its draft and the table of its source in its name");
        }
    }
}
