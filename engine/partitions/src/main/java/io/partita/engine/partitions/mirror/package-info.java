/**
 * Fills mirrors, keeps them current, and keeps clients from writing them or reading them while they are incomplete.
 *
 * <p>Start at {@link io.partita.engine.partitions.mirror.MirroringStore}, and then read {@link io.partita.engine.partitions.mirror.Follower}.
 */
@NullMarked
package io.partita.engine.partitions.mirror;

import org.jspecify.annotations.NullMarked;
