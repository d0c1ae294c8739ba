package io.partita.engine.partitions.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.RequestToken;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.partitions.metadata.ClusterState;
import io.partita.engine.partitions.metadata.FeatureLevel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A client settles a commit before each of its commands, while its coordinator is paused or after it has died. */
final class SettledCommitsTest {
    private static final RequestToken TOKEN = RequestToken.unique(new UUID(1, 2));

    private final ThreeSets cluster = new ThreeSets();

    static Stream<Arguments> commits() {
        List<Arguments> all = new ArrayList<>();

        for (List<Integer> sets : List.of(List.of(1), List.of(1, 2))) {
            for (int step = 0; step < 8; step++) {
                all.add(Arguments.of(sets, step, false));
                all.add(Arguments.of(sets, step, true));
            }
        }
        return all.stream();
    }

    @ParameterizedTest
    @MethodSource("commits")
    void everyAnswerIsFinal(List<Integer> sets, int step, boolean dies) {
        ClusterState state = ClusterState.EMPTY.withFeatureLevel(FeatureLevel.CURRENT);
        ItemStore other = cluster.router(cluster.sets::get, ThreeSets.NOW, state);
        List<String> keys = sets.stream().map(cluster::keyIn).toList();
        TransactWriteRequest request =
                new TransactWriteRequest(keys.stream().map(ThreeSets::increment).toList(), TOKEN);
        Set<Boolean> answers = new HashSet<>();
        Runnable event = () -> {
            if (dies) {
                throw new IllegalStateException("killed");
            }
            try {
                answers.add(other.settle(TOKEN));
            } catch (StoreException undecided) {
                // The client asks again below.
            }
        };
        if (catchThrowable(() -> cluster.router(cluster.interrupted(step, event), ThreeSets.NOW, state)
                        .commit(request))
                == null) {
            answers.add(true);
        }
        cluster.pass(Duration.ofMinutes(2));

        boolean isCommitted = other.settle(TOKEN);
        answers.add(catchThrowable(() -> other.commit(request)) == null);
        assertThat(answers).containsExactly(isCommitted);
        for (String key : keys) {
            assertThat(other.get(new GetRequest("table", Samples.key(key, 0), Projection.ALL, true))
                            .item())
                    .isEqualTo(isCommitted ? Samples.item("pk", key, "sk", 0, "n", 1) : null);
        }
    }
}
