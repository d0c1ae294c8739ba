package io.partita.engine.remote.client;

import io.partita.engine.api.table.Fence;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.SdkHttpRequest;

/**
 * What each attempt of a write has to pass. It belongs to the calling thread, so it covers every request of a call, and its retries.
 *
 * @param header the value of {@link Fence#HEADER} for a Partita server to check, or null
 * @param check runs just before the attempt is sent, and throws to prevent that
 */
public record WritePrecondition(@Nullable String header, Runnable check) {
    public static final WritePrecondition NONE = new WritePrecondition(null, () -> {});

    /** Holds null between calls, so that a pooled thread keeps no class loader alive. */
    private static final ThreadLocal<@Nullable WritePrecondition> CURRENT = new ThreadLocal<>();

    public static WritePrecondition current() {
        return Objects.requireNonNullElse(CURRENT.get(), NONE);
    }

    /** The same with a further check. */
    public WritePrecondition and(Runnable further) {
        return new WritePrecondition(header, () -> {
            check.run();
            further.run();
        });
    }

    /** Makes calls in this thread under this precondition, which replaces the current one meanwhile. */
    public <T> T apply(Supplier<T> calls) {
        WritePrecondition outer = CURRENT.get();
        CURRENT.set(this);
        try {
            return calls.get();
        } finally {
            CURRENT.set(outer);
        }
    }

    /** Puts the header into the writes that the SDK sends. */
    static final class Header implements ExecutionInterceptor {
        @Override
        public SdkHttpRequest modifyHttpRequest(Context.ModifyHttpRequest context, ExecutionAttributes attributes) {
            String header = current().header();
            return header != null && Objects.requireNonNull(Attempt.current()).writes()
                    ? context.httpRequest().toBuilder()
                            .putHeader(Fence.HEADER, header)
                            .build()
                    : context.httpRequest();
        }
    }
}
