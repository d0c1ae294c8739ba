package io.partita.tck.architecture.broken.engine.cluster.timing;

import java.util.concurrent.CompletableFuture;

/** Hands out a second type of asynchronous result. */
public interface ReturnsFuture {
    CompletableFuture<String> answer();
}
