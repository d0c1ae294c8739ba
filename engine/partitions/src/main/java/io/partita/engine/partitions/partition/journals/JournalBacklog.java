package io.partita.engine.partitions.partition.journals;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.partitions.keyspace.Journal;
import io.partita.engine.storage.OrderedStore;
import java.util.ArrayList;
import java.util.List;

/**
 * What a replica set has of a journal.
 *
 * @param oldest the time of its first change
 * @param bytes an estimate
 */
public record JournalBacklog(Journal journal, long oldest, long bytes) {
    /** The journals that have changes in a store. */
    public static List<JournalBacklog> in(OrderedStore store) {
        List<JournalBacklog> all = new ArrayList<>();
        for (byte[] from = Journal.ALL.from(); ; ) {
            try (OrderedStore.Entries rows = store.range(from, Journal.ALL.to(), false)) {
                if (!rows.next()) {
                    return all;
                }
                byte[] first = rows.key();
                Journal journal = Journal.of(first);
                from = journal.between(0, Long.MAX_VALUE).to();
                all.add(new JournalBacklog(journal, Journal.timeOf(first), store.approximateBytes(first, from)));
            }
        }
    }

    public static byte[] encode(List<JournalBacklog> all) {
        ByteWriter writer = new ByteWriter(32 * (1 + all.size()));
        writer.writeVariable(all.size());
        for (JournalBacklog backlog : all) {
            backlog.journal.write(writer);
            writer.writeVariable(backlog.oldest);
            writer.writeVariable(backlog.bytes);
        }
        return writer.toByteArray();
    }

    public static List<JournalBacklog> decode(byte[] bytes) {
        ByteReader reader = new ByteReader(bytes, 0, bytes.length, "A list of journals");
        List<JournalBacklog> all = reader.readList(
                each -> new JournalBacklog(Journal.read(each), each.readVariableLong(), each.readVariableLong()));
        reader.checkEnd();
        return all;
    }
}
