package io.partita.engine.remote.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.remote.doctored.Answer;
import io.partita.engine.remote.doctored.DoctoredEndpoint;
import java.io.IOException;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** A server below the oldest peer is refused by name, and is taken as soon as it has been upgraded. */
final class OlderServersTest {
    private static final String LEVEL = "\"Key\":\"FeatureLevel\",\"Value\":\"";

    @Test
    void aServerThatReportsNoLevel() throws IOException {
        assertRefused(answer -> Answer.json(answer.body().replace("FeatureLevel", "Other")));
    }

    @Test
    void aClusterThatStillHasAnOlderNode() throws IOException {
        assertRefused(answer -> Answer.json(answer.body().replaceFirst(LEVEL + "[0-9]+", LEVEL + 5)));
    }

    @Test
    void aServerThatDoesNotKnowTheQuestion() throws IOException {
        assertRefused(answer -> Answer.error(400, "UnknownOperationException"));
    }

    private static void assertRefused(UnaryOperator<Answer> extensions) throws IOException {
        try (DoctoredEndpoint endpoint = new DoctoredEndpoint();
                ItemStore store = endpoint.client(1)) {
            endpoint.doctor(request -> request.is("DescribeExtensions")
                    ? extensions.apply(endpoint.forward(request))
                    : endpoint.forward(request));
            assertThatThrownBy(() -> store.databaseSettings(""))
                    .isInstanceOfSatisfying(
                            StoreException.class,
                            refusal -> assertThat(refusal.code()).isEqualTo(ErrorCode.NOT_SUPPORTED))
                    .hasMessageContaining("upgrade the server or all nodes to 0.6.0 first");

            endpoint.doctor(endpoint::forward);
            assertThat(store.capabilities().hasEngine()).isTrue();
        }
    }
}
