package io.partita.planner.values.session;

import java.time.Instant;
import java.time.InstantSource;

/** The times that the dialect {@code postgresql} tells apart: the present, and when the statement and its transaction began. */
public record StatementClock(InstantSource present, Instant statement, Instant transaction) {}
