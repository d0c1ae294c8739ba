package io.partita.faults.defect;

import io.partita.engine.api.objects.ObjectStore;
import io.partita.engine.api.stream.StreamDescription;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.replication.ReplicationGroup;
import io.partita.engine.storage.OrderedStore;
import java.util.List;
import java.util.function.Supplier;

/** Something that is wrong. Each method stands at a seam between parts of the engine, and by itself changes nothing. */
public interface Defect {
    /** Nothing is wrong. */
    Defect NONE = new Defect() {};

    /** What a node sees of its group. */
    default ReplicationGroup group(ReplicationGroup sound, Supplier<Replica> replica) {
        return sound;
    }

    /** The term in which a member believes that it leads, or 0. */
    default long leadingTerm(long sound) {
        return sound;
    }

    /** What a replica keeps its data in. */
    default OrderedStore store(OrderedStore sound) {
        return sound;
    }

    /** What is sent to a follower that has fallen behind the log. */
    default OrderedStore snapshot(OrderedStore sound) {
        return sound;
    }

    /** The sites with which a new replica founds its group; none if it joins one. */
    default List<Integer> founders(List<Integer> sound, int site) {
        return sound;
    }

    /** How a leader changes the members of its group. */
    default void replaceMembers(Runnable sound) {
        sound.run();
    }

    /** Called before a replica that has begun to lead goes on with the propagation; must not wait. */
    default void onLeading(ReplicationGroup group, Replica replica) {
        // There is nothing to be done.
    }

    /** What the nodes see of the archive. */
    default ObjectStore archive(ObjectStore sound) {
        return sound;
    }

    /** What a reader is told of a stream. */
    default StreamDescription stream(StreamDescription sound) {
        return sound;
    }
}
