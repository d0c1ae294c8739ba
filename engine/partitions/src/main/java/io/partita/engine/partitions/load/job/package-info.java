/**
 * Long work that the engine owns: its records and threads, the takeover after a failure, and the hidden table that a job loads.
 *
 * <p>Start at {@link io.partita.engine.partitions.load.job.JobRunner}.
 */
@NullMarked
package io.partita.engine.partitions.load.job;

import org.jspecify.annotations.NullMarked;
