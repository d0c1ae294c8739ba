package io.partita.engine.remote;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.pace.GrowingPause;
import io.partita.engine.remote.client.Pauses;
import io.partita.engine.remote.table.Backoff;

/** Parks the thread that waits: 10 ms, then twice as long each time up to 2 s, and about an hour in all. */
final class ParkedBackoff implements Backoff {
    private static final GrowingPause PAUSE = GrowingPause.ofMillis(10, 2_000);
    private static final int MOST_LOOKS = 1_800;

    @Override
    public void pause(int looks) {
        if (looks > MOST_LOOKS) {
            throw new StoreException(ErrorCode.UNKNOWN_OUTCOME, "the table has not become what was asked for");
        }
        Pauses.pause(PAUSE.after(looks).toNanos());
    }
}
