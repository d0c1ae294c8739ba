package io.partita.engine.api.restore;

import io.partita.engine.api.backup.RestoreGroup;
import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.scope.TablePrefix;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.TableSchema;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Says that a schema record still is that of the table from which its table was restored. The parents, guards and sequences that it names
 * belong to that source. The store sets the mark before the table appears, and the first SQL client that writes the table removes it.
 *
 * @param source the name that the source had at the restored time, as its schema writes names
 * @param target the name of the restored table, written in the same way
 */
public record RestoreMark(String source, String target, Kind kind, RestoreGroup group) {
    private static final String MEMBER = "restored";

    /** How a restored table stands to its source. */
    public enum Kind {
        /** It has another name, and must not be tied to live tables. */
        COPY,
        /** It takes the name of its source, and its place among the live tables. */
        REPLACEMENT,
        /** It is a replacement, and the sequences of its database are restored with it. */
        WITH_DATABASE
    }

    /** The mark of a schema, or null if it has none that this release knows. */
    public static @Nullable RestoreMark in(Map<String, AttributeValue> rules) {
        if (!(rules.get(MEMBER) instanceof AttributeValue.MapValue member)) {
            return null;
        }
        StoredMap mark = new StoredMap(member.entries());
        try {
            return new RestoreMark(
                    mark.text("source"),
                    mark.text("target"),
                    Kind.valueOf(mark.text("kind")),
                    RestoreGroup.parse(mark.text("group")));
        } catch (IllegalArgumentException | StoreException unknown) {
            return null;
        }
    }

    /** The schema of a table that is restored from another one, both by their stored names. One that can name nothing else gets no mark. */
    public static TableSchema marked(TableSchema schema, String source, String target, RestoreGroup group) {
        return marked(schema, source, target, ownName(source).equals(target) ? Kind.REPLACEMENT : Kind.COPY, group);
    }

    /** The same for a caller that knows the kind. */
    public static TableSchema marked(TableSchema schema, String source, String target, Kind kind, RestoreGroup group) {
        if (schema.rules().isEmpty() && !schema.hasIdentity()) {
            return schema;
        }
        String prefix = RuleMembers.prefix(schema);
        Map<String, String> options = new HashMap<>(schema.options());
        if (!target.startsWith(prefix)) {
            options.remove(TablePrefix.OPTION);
        }
        // A source that has a mark itself still has the record of its own source.
        RestoreMark earlier = in(schema.rules());
        return RuleMembers.with(
                schema.withOptions(options),
                MEMBER,
                Map.of(
                        "source",
                        AttributeValue.of(earlier == null ? without(prefix, ownName(source)) : earlier.source),
                        "target",
                        AttributeValue.of(without(prefix, target)),
                        "group",
                        AttributeValue.of(group.renamed(name -> without(prefix, ownName(name)))
                                .text()),
                        "kind",
                        AttributeValue.of((earlier != null && earlier.isCopy() ? Kind.COPY : kind).name())));
    }

    /** Whether a schema has guards, children, sequences or a change under way, which a restored table must settle before it is written. */
    public static boolean reachesBeyondTable(TableSchema schema) {
        return schema.spansRows()
                || schema.isChanging()
                || !SavedSequences.names(schema).isEmpty();
    }

    /** A change of the key gives the old table another name for a moment, which its schema does not know. */
    public static String ownName(String source) {
        return source.replace(SystemTable.FORMER, "");
    }

    private static String without(String prefix, String name) {
        return name.startsWith(prefix) ? name.substring(prefix.length()) : name;
    }

    public boolean isCopy() {
        return kind == Kind.COPY;
    }
}
