package io.partita.engine.cluster.environment;

import io.partita.engine.consensus.Consensus;
import java.util.function.DoubleSupplier;

/** Everything through which one run of a node acts on its surroundings, waits, or learns the time.
 *
 * @param processorLoad the busy share of the machine since it was asked last, from 0 to 1; negative if that is unknown
 */
public record NodeEnvironment(
        NodeNetwork network,
        Consensus consensus,
        NodeClock clock,
        NodeScheduler scheduler,
        NodeDisk disk,
        Randomness random,
        DoubleSupplier processorLoad) {}
