package io.partita.engine.consensus.encoding;

import io.partita.engine.api.draft.Publication;
import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.command.CatalogCommand.CloseTables;
import io.partita.engine.partitions.command.CatalogCommand.EndDraft;
import io.partita.engine.partitions.command.CatalogCommand.EndMerge;
import io.partita.engine.partitions.command.CatalogCommand.ForkCommand;
import io.partita.engine.partitions.command.CatalogCommand.ForkTable;
import io.partita.engine.partitions.command.CatalogCommand.MergeFork;
import io.partita.engine.partitions.command.CatalogCommand.PublishForks;
import io.partita.engine.partitions.command.CatalogCommand.ReopenTables;
import io.partita.engine.partitions.command.encoding.Envelope;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The steps of drafts: a byte for the step, and then its parts in the order of their declaration. An absent name is empty. */
final class ForkCommandEncoding {
    static final int KIND = 93;

    private static final int FORK_TABLE = 1;
    private static final int MERGE_FORK = 2;
    private static final int END_MERGE = 3;
    private static final int CLOSE_TABLES = 4;
    private static final int PUBLISH_FORKS = 5;
    private static final int END_DRAFT = 6;
    private static final int REOPEN_TABLES = 7;
    private static final int ROOM = 256;

    private ForkCommandEncoding() {}

    static ByteWriter write(ForkCommand command) {
        if (command instanceof ForkTable fork) {
            return begin(FORK_TABLE, fork.source(), fork.fork());
        } else if (command instanceof MergeFork merge) {
            return begin(MERGE_FORK, merge.source(), merge.fork());
        } else if (command instanceof EndMerge end) {
            return begin(END_MERGE, end.source(), end.fork());
        } else if (command instanceof CloseTables close) {
            ByteWriter writer = begin(CLOSE_TABLES, close.publication().draft());
            writer.writeVariable(close.publication().tables().size());
            for (Publication.Replacement table : close.publication().tables()) {
                writer.writeString(Objects.requireNonNullElse(table.origin(), ""));
                writer.writeSigned(table.schemaVersion());
                writer.writeString(Objects.requireNonNullElse(table.fork(), ""));
                writer.writeString(table.name());
            }
            return writer;
        } else if (command instanceof ReopenTables reopen) {
            ByteWriter writer = begin(REOPEN_TABLES, reopen.draft());
            writer.writeSigned(reopen.closedAt());
            return writer;
        } else if (command instanceof PublishForks publish) {
            ByteWriter writer = begin(PUBLISH_FORKS, publish.draft());
            writer.writeSigned(publish.commitTime());
            return writer;
        }
        return begin(END_DRAFT, ((EndDraft) command).draft());
    }

    private static ByteWriter begin(int step, String... names) {
        ByteWriter writer = Envelope.begin(KIND, ROOM);
        writer.writeByte(step);
        List.of(names).forEach(writer::writeString);
        return writer;
    }

    static ForkCommand read(ByteReader reader) {
        int step = reader.readByte();
        return switch (step) {
            case FORK_TABLE -> new ForkTable(reader.readString(), reader.readString());
            case MERGE_FORK -> new MergeFork(reader.readString(), reader.readString());
            case END_MERGE -> new EndMerge(reader.readString(), reader.readString());
            case CLOSE_TABLES -> new CloseTables(readPublication(reader));
            case PUBLISH_FORKS -> new PublishForks(reader.readString(), reader.readSignedLong());
            case REOPEN_TABLES -> new ReopenTables(reader.readString(), reader.readSignedLong());
            case END_DRAFT -> new EndDraft(reader.readString());
            default -> throw reader.corrupt("no step of a draft is of the kind " + step);
        };
    }

    private static Publication readPublication(ByteReader reader) {
        String draft = reader.readString();
        List<Publication.Replacement> tables = reader.readList(
                each -> new Publication.Replacement(name(each), each.readSignedLong(), name(each), each.readString()));
        try {
            return new Publication(draft, tables);
        } catch (StoreException malformed) {
            throw reader.corrupt("its publication is refused: " + malformed.getMessage());
        }
    }

    private static @Nullable String name(ByteReader reader) {
        String name = reader.readString();
        return name.isEmpty() ? null : name;
    }
}
