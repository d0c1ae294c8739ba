package io.partita.engine.api.session;

import io.partita.engine.api.ItemStore;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Answers requests of the DynamoDB protocol in the calling thread, for a user who is known already. */
public interface InProcessEndpoint {
    /** Makes a store of such an endpoint; found with {@link java.util.ServiceLoader}. */
    interface StoreProvider {
        ItemStore open(InProcessEndpoint endpoint, String tablePrefix);

        /** The header of the fence that the calling thread is behind at such a store, or null. */
        @Nullable
        String fence();

        /** Makes calls to such a store behind the fence with this header. */
        <T> T behindFence(String header, Supplier<T> calls);
    }

    /** The array is not copied. */
    @SuppressWarnings("ArrayRecordComponent")
    record Response(int status, List<Map.Entry<String, String>> headers, byte[] body) {}

    Response post(List<Map.Entry<String, String>> headers, byte[] body) throws IOException;
}
