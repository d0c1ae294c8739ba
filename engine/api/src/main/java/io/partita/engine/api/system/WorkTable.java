package io.partita.engine.api.system;

import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSchema;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The stored name of a table that holds rows of other tables: a journal, a job, or a copy that a definition makes.
 *
 * @param prefix that of the connection, with its database
 * @param rest the name of the job, the id of the journal, or the original of the copy
 */
public record WorkTable(String name, String prefix, Kind kind, String rest) {
    /** The partition key of jobs, which is a number. */
    public static final String POSITION = "position";

    private static final String CREATOR = "partita-creator";

    /** The user of the cache node that has passed the creation on. Nodes of release 0.6.0 need it. */
    private static final String SENDER = "partita-sender";

    private static final Pattern MARKER = Pattern.compile(String.join(
            "|", SystemTable.JOURNAL, SystemTable.JOB, SystemTable.NEXT, SystemTable.FORMER, SystemTable.GUARDS));

    public enum Kind {
        JOURNAL,
        JOB,
        COPY
    }

    /** Returns null for the name of any other table. The first marker counts, because users choose what follows it. */
    public static @Nullable WorkTable named(String name) {
        Matcher marker = name.contains("partita_") ? MARKER.matcher(name) : null;
        if (marker == null || !marker.find() || marker.group().equals(SystemTable.GUARDS)) {
            return null;
        }
        Kind kind = switch (marker.group()) {
            case SystemTable.JOURNAL -> Kind.JOURNAL;
            case SystemTable.JOB -> Kind.JOB;
            default -> Kind.COPY;
        };
        return new WorkTable(name, name.substring(0, marker.start()), kind, name.substring(marker.end()));
    }

    /** Tags a new job with its user, unless a cache node has done so. Any other table stays as it is. */
    public static TableDefinition createdBy(String user, TableDefinition table) {
        WorkTable work = named(table.name());
        if (work == null || work.kind != Kind.JOB) {
            return table;
        }
        Map<String, String> tags = new HashMap<>(TableSchema.otherTags(table.tags()));
        tags.remove(SENDER);
        if (tags.putIfAbsent(CREATOR, user) != null) {
            tags.put(SENDER, user);
        }
        return table.with(table.schema(), tags);
    }

    /** The user who has created a job. It is null without users, and for a table of release 0.5.0. */
    public static @Nullable String creator(TableDefinition table) {
        return table.tags().get(CREATOR);
    }
}
