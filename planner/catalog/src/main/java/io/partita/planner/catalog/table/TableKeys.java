package io.partita.planner.catalog.table;

import io.partita.engine.api.system.StoredNames;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.catalog.constraint.PackedKey;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.constraint.TableRules;
import io.partita.planner.values.row.Hidden;
import io.partita.planner.values.row.IndexBuckets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The keys and indexes of a table as SQL declares them, whichever attributes hold them. */
public final class TableKeys {
    /** What JDBC metadata calls a primary key that was declared without a name. ALTER TABLE accepts it too. */
    public static final String UNNAMED_KEY = "PRIMARY";

    /** Ends the name of an index of only the first column of an unordered one, which lacks the rows with NULL in a later column. */
    public static final String SIBLING = ".partita";

    private static final Pattern ESCAPED = Pattern.compile("@(\\p{XDigit}{4})");

    private TableKeys() {}

    /** The columns and expressions that key attributes stand for, as SQL text. */
    public static List<String> parts(List<KeyAttribute> attributes, Map<String, PackedKey> packed) {
        return attributes.stream()
                .filter(attribute -> !IndexBuckets.isAttribute(attribute.name()))
                .flatMap(attribute -> packed.containsKey(attribute.name())
                        ? packed.get(attribute.name()).parts().stream()
                        : Hidden.isName(attribute.name())
                                ? Stream.empty()
                                : Stream.of(RuleText.ofName(attribute.name())))
                .toList();
    }

    private static List<String> columns(List<KeyAttribute> attributes, TableRules rules) {
        return parts(attributes, rules.packed()).stream().map(RuleText::column).toList();
    }

    /** The name of a key attribute for people: that of a packed one lists its parts. */
    public static String shown(SqlTable table, KeyAttribute attribute) {
        if (IndexBuckets.isAttribute(attribute.name())) {
            return "(bucket)";
        }
        PackedKey packed = table.rules().packed().get(attribute.name());
        return packed == null
                ? attribute.name()
                : packed.parts().stream().map(RuleText::bare).collect(Collectors.joining(", "));
    }

    /** The condition of a partial index, or null. */
    public static @Nullable String condition(KeySchema key, Map<String, PackedKey> packed) {
        PackedKey partition = packed.get(key.partition().name());
        return partition == null ? null : partition.condition();
    }

    /** The columns of the primary key; none if the table has none. */
    public static List<String> primaryKey(TableDefinition table, TableRules rules) {
        if (table.key().contains(PackedKey.ROW_ID)) {
            return List.of();
        }
        List<String> columns = new ArrayList<>();
        for (KeyAttribute attribute : table.key().attributes()) {
            if (Hidden.isName(attribute.name())) {
                columns.addAll(columns(List.of(attribute), rules));
            } else {
                columns.add(attribute.name());
            }
        }
        return Collections.unmodifiableList(columns);
    }

    /** The columns of the primary key that each of its hidden attributes holds. */
    public static Map<String, List<String>> packedColumns(SqlTable table) {
        return table.definition().key().attributes().stream()
                .filter(attribute ->
                        Hidden.isName(attribute.name()) && !table.primaryKey().isEmpty())
                .collect(Collectors.toMap(KeyAttribute::name, attribute -> columns(List.of(attribute), table.rules())));
    }

    /** The columns that decide where a row is stored. */
    public static List<String> placing(SqlTable table) {
        if (table.entity() != null) {
            return Stream.concat(table.primaryKey().stream(), table.entity().identity().stream())
                    .toList();
        }

        return table.definition().key().contains(PackedKey.ROW_ID)
                ? columns(table.definition().key().attributes(), table.rules())
                : table.primaryKey();
    }

    /** The name of the constraint that the primary key is. */
    public static String keyName(TableDefinition table) {
        return keyName(table.name(), table.tags());
    }

    /** The same of a table with these options. */
    public static String keyName(String table, Map<String, String> options) {
        String stored = options.get(TableTraits.KEY_NAME_TAG);
        return stored == null ? StoredNames.shown(table) + "_pkey" : nameOfTag(stored);
    }

    /** The reverse of {@link #tagOfKeyName}. */
    static String nameOfTag(String stored) {
        return ESCAPED.matcher(stored)
                .replaceAll(
                        found -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(found.group(1), 16))));
    }

    /** The name of a primary key with only the characters that a tag may have. */
    public static String tagOfKeyName(String name) {
        return name.chars()
                .mapToObj(each -> each == '_' || (each < 128 && Character.isLetterOrDigit(each))
                        ? Character.toString(each)
                        : "@" + HexFormat.of().toHexDigits((char) each))
                .collect(Collectors.joining());
    }

    /** The name of the index that serves a unique constraint. */
    public static String indexName(String constraint) {
        return constraint.replaceAll("[^A-Za-z0-9_.-]", "_");
    }

    /** The indexes that statements have declared. */
    public static List<IndexDefinition> declaredIndexes(TableDefinition table) {
        return table.indexes().stream()
                .filter(index -> !index.name().endsWith(SIBLING))
                .toList();
    }

    /** The unique constraint that an index serves, if any. */
    public static Optional<TableConstraint.Unique> uniqueOf(IndexDefinition index, List<TableConstraint> constraints) {
        return constraints.stream()
                .filter(each -> each instanceof TableConstraint.Unique
                        && indexName(each.name()).equals(index.name()))
                .map(TableConstraint.Unique.class::cast)
                .findFirst();
    }
}
