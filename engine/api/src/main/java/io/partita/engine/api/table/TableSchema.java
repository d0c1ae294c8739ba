package io.partita.engine.api.table;

import io.partita.engine.api.item.AttributeValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The schema record of a table: what SQL declares beyond keys and indexes. It changes as a whole, by compare-and-set on
 * its {@link TableDescription.SchemaStatus#version}.
 *
 * @param columns in their order, with their defaults, constraints and comments
 * @param rules constraints and hidden attributes, as a document that only the query layer reads
 * @param options the kind of the table and its options, under the names of the tags that show them
 */
public record TableSchema(
        List<ColumnDefinition> columns,
        Map<String, String> options,
        @Nullable String comment,
        Map<String, AttributeValue> rules) {

    /** The table that holds schema records at an endpoint whose catalog does not. */
    public static final String SYSTEM_TABLE = "partita_schemas";

    /** The option by which the indexes of a table on Partita's engine take empty keys, and keys of any length. */
    public static final String ANY_INDEX_KEYS = "partita.any_index_keys";

    /**
     * The option of a table whose rows are being copied into its successor, so that it refuses all writes. Its value is the time at which
     * the table was created, in milliseconds, and so it does not hold for a restored copy.
     */
    public static final String MOVING = "partita.moving";

    /** The option of a mirror. As for {@link #MOVING}, its value is the time at which the table was created. */
    public static final String MIRROR = "partita.mirror";

    /** The option that says which range of numbers the identity column of a global table has in this region. */
    public static final String IDENTITY_RANGE = "partita.identity_range";

    /** The option with the highest range that any region has had. */
    public static final String LAST_IDENTITY_RANGE = "partita.last_identity_range";

    /** The member of a change that admits writes. It lists the attributes that they may not store. */
    public static final String RESERVED = "admitsAllBut";

    /** The member of a change that is a part of the commit of a draft. */
    public static final String JOURNAL = "journal";

    /** A call of a sequence, as group 1, or else something in quotes, which may only look like a call. */
    private static final Pattern NEXT_VALUE =
            Pattern.compile("(?i)((?:\\bNEXTVAL|\"NEXTVAL\")\\s*\\(|\\bNEXT VALUE FOR\\b)|'[^']*'|\"[^\"]*\"|`[^`]*`");

    /** That of a table which the protocol has made. */
    public static final TableSchema EMPTY = new TableSchema(List.of(), Map.of(), null);

    public TableSchema {
        columns = List.copyOf(columns);
        options = Map.copyOf(options);
        rules = Map.copyOf(rules);
    }

    /** Without rules. */
    public TableSchema(List<ColumnDefinition> columns, Map<String, String> options, @Nullable String comment) {
        this(columns, options, comment, Map.of());
    }

    public TableSchema withRules(Map<String, AttributeValue> others) {
        return new TableSchema(columns, options, comment, others);
    }

    public TableSchema withOptions(Map<String, String> others) {
        return new TableSchema(columns, others, comment, rules);
    }

    /** The same with another value of an option, or without that option. */
    public TableSchema withOption(String name, @Nullable String value) {
        Map<String, String> others = new HashMap<>(options);
        others.compute(name, (same, old) -> value);
        return withOptions(others);
    }

    /** Whether a tag of this name shows an option. */
    public static boolean isOption(String tag) {
        return (tag.startsWith("partita:") || tag.startsWith("partita.")) && !tag.startsWith(ColumnTags.PREFIX);
    }

    /** The options among these tags. */
    public static Map<String, String> optionsIn(Map<String, String> tags) {
        Map<String, String> options = new HashMap<>(tags);
        options.keySet().removeIf(tag -> !isOption(tag));
        return options;
    }

    /** The tags that show no part of a schema. */
    public static Map<String, String> otherTags(Map<String, String> tags) {
        Map<String, String> others = ColumnTags.without(tags);
        others.keySet().removeIf(TableSchema::isOption);
        return others;
    }

    /** Whether it has comments or rules, which tags cannot hold. */
    public boolean needsRecord() {
        return !rules.isEmpty() || comment != null || columns.stream().anyMatch(column -> column.comment() != null);
    }

    /** The schema after a client that knows neither comments nor rules has replaced its columns and options. */
    public TableSchema redeclared(List<ColumnDefinition> newColumns, Map<String, String> newOptions) {
        Map<String, @Nullable String> comments = new HashMap<>();
        columns.forEach(column -> comments.put(column.name(), column.comment()));
        return new TableSchema(
                newColumns.stream()
                        .map(column -> column.withComment(comments.get(column.name())))
                        .toList(),
                newOptions,
                comment,
                rules);
    }

    /** Whether it has a constraint that spans rows: one with guards, or a foreign key to its table. */
    public boolean spansRows() {
        return rules.containsKey("guards")
                || (rules.get("referrers") instanceof AttributeValue.ListValue tables
                        && !tables.elements().isEmpty());
    }

    /** Whether a client is changing the rows of its table. */
    public boolean isChanging() {
        return rules.containsKey("change");
    }

    /** Whether such a change has begun to replace values, so that the rows fit neither the old columns nor the new ones. */
    public boolean hidesRows() {
        return AttributeValue.of(true).equals(ofChange("hidesRows"));
    }

    /** Whether the table may have a part of a committed draft, whose rest is in another table. */
    public boolean isHalfCommitted() {
        return isInCommit()
                && Stream.of("applied", "truncates").map(this::ofChange).anyMatch(AttributeValue.of(true)::equals);
    }

    /** Whether the commit of a draft has marked the table. */
    public boolean isInCommit() {
        return ofChange(JOURNAL) != null;
    }

    /** The journal of that commit, without the prefix of its connection, or null. */
    public @Nullable String journal() {
        return ofChange(JOURNAL) instanceof AttributeValue.StringValue name ? name.value() : null;
    }

    /** Whether such a change lets other clients write. */
    public boolean admitsWrites() {
        return ofChange(RESERVED) != null;
    }

    /** The attributes that no write may store, because columns are about to get their names. */
    public List<String> reserved() {
        return namesOfChange(RESERVED);
    }

    /** The attributes that such a change removes. In a journal, these are the tables that its commit may mark. */
    public List<String> removed() {
        return namesOfChange("removed");
    }

    private List<String> namesOfChange(String member) {
        return ofChange(member) instanceof AttributeValue.ListValue names
                ? names.elements().stream()
                        .flatMap(name -> name instanceof AttributeValue.StringValue text
                                ? Stream.of(text.value())
                                : Stream.empty())
                        .toList()
                : List.of();
    }

    private @Nullable AttributeValue ofChange(String member) {
        return rules.get("change") instanceof AttributeValue.MapValue change
                ? change.entries().get(member)
                : null;
    }

    /** Whether a default takes numbers from a sequence that is not that of an identity column. */
    public boolean drawsFromSequences() {
        return columns.stream()
                .map(ColumnDefinition::byDefault)
                .anyMatch(byDefault -> byDefault != null
                        && NEXT_VALUE.matcher(byDefault.clause()).results().anyMatch(found -> found.group(1) != null));
    }

    public boolean hasIdentity() {
        return columns.stream().anyMatch(column -> column.byDefault() instanceof ColumnDefault.Identity);
    }

    /** Without the options that differ between the regions of a global table. */
    public TableSchema withoutIdentityRanges() {
        Map<String, String> others = new HashMap<>(options);
        others.remove(IDENTITY_RANGE);
        others.remove(LAST_IDENTITY_RANGE);
        return withOptions(others);
    }
}
