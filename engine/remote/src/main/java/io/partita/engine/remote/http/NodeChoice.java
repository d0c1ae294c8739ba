package io.partita.engine.remote.http;

import java.util.function.BooleanSupplier;

/** The place of one node in the order in which a client asks the nodes. */
public record NodeChoice(Runnable avoid, BooleanSupplier isFirst, boolean isOnly) {}
