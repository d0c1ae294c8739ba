package io.partita.engine.api.endpoint;

import java.net.URI;
import org.jspecify.annotations.Nullable;

/**
 * The addresses of the services that Amazon runs apart from tables. Null stands for the address of the tables.
 *
 * <p>Sources: <a href="https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/privatelink-streams.html">AWS PrivateLink for DynamoDB
 * Streams</a>, and <a href="https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/VectorSearchWorkingWith.html">SearchVectors
 * endpoints</a>.
 */
public record ServiceAddresses(
        @Nullable URI streams, @Nullable URI search) {
    /** Both services are where the tables are, or at Amazon's own addresses. */
    public static final ServiceAddresses NONE = new ServiceAddresses(null, null);
}
