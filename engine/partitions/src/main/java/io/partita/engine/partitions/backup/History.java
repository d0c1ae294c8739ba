package io.partita.engine.partitions.backup;

import io.partita.engine.api.digest.Digests;
import io.partita.engine.api.document.StoredMap;
import io.partita.engine.partitions.archive.Document;
import io.partita.engine.partitions.archive.Segment;
import io.partita.engine.partitions.archive.SegmentChain;
import io.partita.engine.partitions.archive.TimedNames;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.keyspace.Journal;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What the archive has of a table with point-in-time recovery. Times are commit times.
 *
 * @param chain null until the first base is complete
 * @param earliest the first time that can be restored
 * @param archived up to which the journal is not needed any more. The next segment begins there
 * @param complete up to which the archive has all changes. The table has not changed between this time and the one before
 * @param debt what a restore has to read beside the newest base, in bytes, less what a new base would cost
 * @param description a digest of the table as the newest segment describes it
 * @param needsBase before the first base and after a gap; nothing is archived until a base is complete
 */
record History(
        Journal journal,
        @Nullable SegmentChain chain,
        long earliest,
        long archived,
        long complete,
        long debt,
        long description,
        boolean needsBase) {
    /** Reading a segment takes about as long as reading this many more bytes. */
    private static final long SEGMENT_BYTES = 64 << 10;

    private static final long LEAST_BASE_BYTES = 16 << 20;

    static History begun(Journal journal) {
        return new History(journal, null, 0, 0, 0, 0, 0, true);
    }

    static String id(Journal journal) {
        return journal.table() + "-" + journal.sinceMillis();
    }

    String id() {
        return id(journal);
    }

    String folder() {
        return "tables/" + id() + "/";
    }

    /** Differs if a table has changed in a way that a restore brings back. */
    static long description(Table table) {
        Document described = new Document()
                .with("definition", table.definition())
                .with("expiry", table.timeToLive().attribute())
                .with("days", table.recovery().days());
        return ByteBuffer.wrap(Digests.sha256().digest(described.encode())).getLong();
    }

    /** A new base is due when the log since the last one is as large as it. So bases at most double what is written. */
    boolean wantsBase() {
        return needsBase || debt > 0;
    }

    /** Whether it has a time just before its end. One that has begun anew after that time does not. */
    boolean reaches(long time) {
        return chain != null && complete >= time && (chain.head() != null || TimedNames.time(chain.base()) <= time);
    }

    /** With a base that has been completed, unless that is of no use any more. */
    History with(Segment base, Table table) {
        long credit = -Math.max(LEAST_BASE_BYTES, base.bytes());
        long time = base.to();
        if (needsBase) {
            return time < archived
                    ? this
                    : new History(
                            journal,
                            new SegmentChain(base.name(), null),
                            chain == null ? time : earliest,
                            time,
                            time,
                            credit,
                            description(table),
                            false);
        }
        SegmentChain old = Objects.requireNonNull(chain);
        // The first segment has to name the base at which it begins, also if two processes have made one each.
        return old.head() == null || time <= TimedNames.time(old.base())
                ? this
                : new History(
                        journal,
                        new SegmentChain(base.name(), old.head()),
                        earliest,
                        archived,
                        complete,
                        credit,
                        description,
                        false);
    }

    History withLog(Segment log, Table table) {
        SegmentChain longer = new SegmentChain(Objects.requireNonNull(chain).base(), log.name());
        return new History(
                journal,
                longer,
                earliest,
                log.to(),
                Math.max(complete, log.to()),
                debt + SEGMENT_BYTES + log.bytes(),
                description(table),
                false);
    }

    History unchangedUpTo(long time) {
        return new History(journal, chain, earliest, archived, Math.max(complete, time), debt, description, false);
    }

    /** Without the changes up to a time, which will never be archived. */
    History withGapUpTo(long time) {
        return new History(journal, chain, earliest, Math.max(archived, time), complete, debt, description, true);
    }

    History from(long time) {
        return new History(journal, chain, Math.max(earliest, time), archived, complete, debt, description, needsBase);
    }

    /** Whether a segment that was begun for another state of this history still continues it. */
    boolean continues(History before) {
        return !needsBase && archived == before.archived;
    }

    Document document() {
        return new Document()
                .with("table", journal.table())
                .with("since", journal.sinceMillis())
                .with("chain", chain == null ? null : chain.document())
                .with("earliest", earliest)
                .with("archived", archived)
                .with("complete", complete)
                .with("debt", debt)
                .with("description", description)
                .with("needsBase", needsBase ? 1 : 0);
    }

    static History of(StoredMap document) {
        return new History(
                new Journal(document.integer("table"), document.number("since")),
                SegmentChain.in(document, "chain"),
                document.number("earliest"),
                document.number("archived"),
                document.number("complete"),
                document.number("debt"),
                document.number("description"),
                document.number("needsBase") != 0);
    }
}
