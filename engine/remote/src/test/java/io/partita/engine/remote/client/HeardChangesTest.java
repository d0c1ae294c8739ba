package io.partita.engine.remote.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HeardChangesTest {
    private final HeardChanges changes = new HeardChanges();

    @Test
    void aChangeCountsOnceForAllNodes() {
        for (long version : new long[] {7, 7, 0, 8}) {
            changes.heard("a", version);
            changes.heard("b", version);
        }
        assertThat(changes.count()).isEqualTo(2);
    }

    @Test
    void changesCountAfterARestartWithALowerVersion() {
        changes.heard("a", 7);
        changes.heard("a", 1);
        changes.heard("a", 2);
        assertThat(changes.count()).isEqualTo(3);
    }
}
