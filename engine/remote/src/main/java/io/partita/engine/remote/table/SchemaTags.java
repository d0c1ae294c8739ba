package io.partita.engine.remote.table;

import io.partita.engine.api.table.ColumnTags;
import io.partita.engine.api.table.TableSchema;
import java.util.HashMap;
import java.util.Map;

/**
 * A schema as tags, for users who may not read the records. One more tag has the revision of the record that they were copied from,
 * which shows such a user that there is a record.
 */
final class SchemaTags {

    private static final String REVISION = "partita-schema-revision";

    private SchemaTags() {}

    /** Whether tags hold all of the schema beside these other tags. */
    static boolean express(TableSchema schema, Map<String, String> otherTags) {
        return !schema.needsRecord() && fit(schema, otherTags);
    }

    /** Whether tags hold its columns and options. */
    static boolean fit(TableSchema schema, Map<String, String> otherTags) {
        return ColumnTags.fit(schema.columns(), joined(otherTags, schema.options()));
    }

    /**
     * All tags of a table with this schema.
     *
     * @throws StoreException VALIDATION unless they {@link #fit}
     */
    static Map<String, String> of(TableSchema schema, Map<String, String> otherTags) {
        return ColumnTags.with(schema.columns(), joined(otherTags, schema.options()));
    }

    /** The tags that show a revision of a record. There are none if they do not fit beside the other tags. */
    static Map<String, String> copy(TableSchema schema, long revision, Map<String, String> otherTags) {
        Map<String, String> marker = Map.of(REVISION, Long.toString(revision));
        if (fit(schema, joined(otherTags, marker))) {
            return of(schema, marker);
        }
        return fit(schema, otherTags) ? of(schema, Map.of()) : Map.of();
    }

    /**
     * The schema that the tags show.
     *
     * @throws StoreException CORRUPTION if they show none
     */
    static TableSchema read(Map<String, String> tags) {
        Map<String, String> options = TableSchema.optionsIn(tags);
        options.values().removeIf(String::isEmpty);
        return TableSchema.EMPTY.redeclared(ColumnTags.in(tags), options);
    }

    /** The revision that the tags were copied from, or 0. */
    static long revision(Map<String, String> tags) {
        try {
            return Math.max(0, Integer.parseInt(tags.getOrDefault(REVISION, "0")));
        } catch (NumberFormatException malformed) {
            return 0;
        }
    }

    /** The tags that are no part of the copy. */
    static Map<String, String> others(Map<String, String> tags) {
        Map<String, String> others = TableSchema.otherTags(tags);
        others.remove(REVISION);
        return others;
    }

    /** The tags that are. */
    static Map<String, String> own(Map<String, String> tags) {
        Map<String, String> own = new HashMap<>(tags);
        own.keySet().removeAll(others(tags).keySet());
        return own;
    }

    static Map<String, String> joined(Map<String, String> first, Map<String, String> second) {
        Map<String, String> all = new HashMap<>(first);
        all.putAll(second);
        return all;
    }
}
