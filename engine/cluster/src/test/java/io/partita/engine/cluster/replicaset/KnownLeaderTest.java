package io.partita.engine.cluster.replicaset;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.network.HostAndPort;
import org.junit.jupiter.api.Test;

final class KnownLeaderTest {
    private static final HostAndPort A = new HostAndPort("a", 1);
    private static final HostAndPort B = new HostAndPort("b", 1);
    private static final HostAndPort C = new HostAndPort("c", 1);

    @Test
    void theLatestNewsCountWhetherOfTheOwnReplicaOrOfAnAnswer() {
        KnownLeader known = new KnownLeader();
        known.hear(A, A);
        assertThat(known.leader(null)).isEqualTo(A);
        assertThat(known.leader(B)).as("after an election").isEqualTo(B);

        known.hear(B, C);
        assertThat(known.leader(B)).as("while the own replica is cut off").isEqualTo(C);
    }
}
