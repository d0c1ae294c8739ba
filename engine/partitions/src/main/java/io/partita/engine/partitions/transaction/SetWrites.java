package io.partita.engine.partitions.transaction;

import io.partita.engine.partitions.command.ItemCommand;
import io.partita.engine.partitions.command.encoding.ItemCommandEncoding;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Writes of a transaction in one replica set.
 *
 * @param positions of the writes in the transaction
 */
record SetWrites(List<Integer> positions, List<ItemCommand> writes) {

    static SetWrites empty() {
        return new SetWrites(new ArrayList<>(), new ArrayList<>());
    }

    /** The writes of a transaction by their replica sets. */
    static Map<Integer, SetWrites> of(List<Coordinator.Part> parts) {
        Map<Integer, SetWrites> sets = new TreeMap<>();
        for (int i = 0; i < parts.size(); i++) {
            sets.computeIfAbsent(parts.get(i).replicaSetId(), id -> empty())
                    .add(i, parts.get(i).write());
        }
        return sets;
    }

    private void add(int position, ItemCommand write) {
        positions.add(position);
        writes.add(write);
    }

    List<byte[]> storageKeys() {
        return writes.stream().map(ItemCommand::storageKey).toList();
    }

    /** Cuts them into pieces that each fit an entry of a log. */
    List<SetWrites> pieces(int mostItems) {
        List<SetWrites> pieces = new ArrayList<>();
        int begin = 0;
        long bytes = 0;
        for (int end = 1; end <= writes.size(); end++) {
            boolean isLast = end == writes.size() || end - begin == mostItems;
            // Measuring a write means encoding it, which the last one of a piece does not need.
            bytes += isLast ? 0 : ItemCommandEncoding.write(writes.get(end - 1)).length();
            if (isLast || bytes >= Participants.PIECE_BYTES) {
                pieces.add(new SetWrites(positions.subList(begin, end), writes.subList(begin, end)));
                begin = end;
                bytes = 0;
            }
        }
        return pieces;
    }
}
