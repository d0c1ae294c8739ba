package io.partita.planner.catalog.system;

import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.VectorIndex;
import io.partita.planner.catalog.constraint.IdleIndex;
import io.partita.planner.catalog.constraint.PackedKey;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.Ordering;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableKeys;
import io.partita.planner.catalog.table.VectorIndexText;
import io.partita.planner.values.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * An index. The primary key and each unique constraint count as one.
 *
 * @param parts columns and expressions, as the schema record spells them
 * @param condition of a partial index, or null
 * @param unique the rule that it stands for, or null
 */
record PgIndex(
        long oid,
        String name,
        PgTable owner,
        List<String> parts,
        @Nullable String condition,
        boolean isOrdered,
        boolean isPrimary,
        TableConstraint.@Nullable Unique unique)
        implements PgRelation {
    private static final List<String> ORDERS = List.of("", "DESC NULLS LAST", "NULLS FIRST", "DESC");

    static List<PgIndex> of(PgTable owner, Oids oids) {
        SqlTable table = owner.table();
        TableDefinition definition = table.definition();
        List<PgIndex> indexes = new ArrayList<>();
        if (!table.primaryKey().isEmpty()) {
            String name = TableKeys.keyName(definition);
            List<String> parts =
                    table.primaryKey().stream().map(RuleText::ofName).toList();
            indexes.add(new PgIndex(
                    oids.next(table.name(), name),
                    name,
                    owner,
                    parts,
                    null,
                    Ordering.hasOrderedKey(definition),
                    true,
                    null));
        }
        for (TableConstraint.Unique unique : table.rules().all(TableConstraint.Unique.class)) {
            String name = unique.name();
            boolean isOrdered = definition
                    .index(TableKeys.indexName(name))
                    .filter(index -> Ordering.isOrdered(index.key()))
                    .isPresent();
            indexes.add(new PgIndex(
                    oids.next(table.name(), name),
                    name,
                    owner,
                    unique.parts(),
                    unique.condition(),
                    isOrdered,
                    false,
                    unique));
        }
        TableKeys.declaredIndexes(definition).stream()
                .filter(index -> !Ordering.isKeyIndex(index)
                        && TableKeys.uniqueOf(index, table.rules().constraints())
                                .isEmpty())
                .forEach(index -> indexes.add(of(oids.next(table.name(), index.name()), index, owner)));
        definition
                .vectorIndexes()
                .forEach(index -> indexes.add(new PgIndex(
                        oids.next(table.name(), index.name()),
                        index.name(),
                        owner,
                        index.attributes().stream().map(RuleText::ofName).toList(),
                        null,
                        false,
                        false,
                        null)));
        new TreeMap<>(table.rules().declarations().idleIndexes()).forEach((name, columns) -> {
            IdleIndex declared = owner.notes().idle().get(TableKeys.indexName(name));
            if (owner.notes().methods().containsKey(TableKeys.indexName(name))) {
                indexes.add(new PgIndex(
                        oids.next(table.name(), name),
                        name,
                        owner,
                        declared == null
                                ? columns.stream().map(RuleText::ofName).toList()
                                : declared.parts(),
                        declared == null ? null : declared.condition(),
                        false,
                        false,
                        null));
            }
        });
        return indexes;
    }

    private static PgIndex of(long oid, IndexDefinition index, PgTable owner) {
        Map<String, PackedKey> packed = owner.table().rules().packed();
        List<String> parts = TableKeys.parts(index.key().attributes(), packed);
        String condition = TableKeys.condition(index.key(), packed);
        return new PgIndex(oid, index.name(), owner, parts, condition, Ordering.isOrdered(index.key()), false, null);
    }

    @Override
    public String kind() {
        return "i";
    }

    @Override
    public PgNamespace namespace() {
        return owner.namespace();
    }

    @Override
    public List<Column> columns() {
        return numbers().stream()
                .map(number -> number == 0
                        ? new Column("expr", SqlType.ANY, "ANY", Column.Origin.INDEX_KEY)
                        : owner.columns().get(number - 1))
                .map(column -> column.inView(column.name()))
                .toList();
    }

    /** The places of its parts in the table; 0 for an expression. */
    List<Integer> numbers() {
        return parts.stream().map(part -> owner.number(RuleText.column(part))).toList();
    }

    boolean isUnique() {
        return isPrimary || unique != null;
    }

    boolean nullsAreEqual() {
        return unique != null && unique.nullsAreEqual();
    }

    /** The bits of {@code indoption} for each part: 1 for DESC, and 2 for NULLS FIRST. */
    List<Integer> options() {
        return IntStream.range(0, parts.size())
                .mapToObj(place -> ORDERS.indexOf(owner.notes().order(TableKeys.indexName(name), place)))
                .toList();
    }

    RelationViews.AccessMethod method() {
        String declared = owner.notes().methods().get(TableKeys.indexName(name));
        if (owner.table().definition().vectorIndex(name).isPresent()) {
            return RelationViews.AccessMethod.HNSW;
        } else if (declared != null) {
            return RelationViews.AccessMethod.valueOf(declared);
        }
        return isOrdered ? RelationViews.AccessMethod.BTREE : RelationViews.AccessMethod.HASH;
    }

    /** The parts that are no columns, or null if there are none. */
    @Nullable
    String expressions() {
        return parts.stream()
                .filter(part -> RuleText.column(part) == null)
                .reduce((left, right) -> left + ", " + right)
                .orElse(null);
    }

    /** A part by its place from 1; empty if there is none. */
    String part(long number) {
        return number < 1 || number > parts.size() ? "" : spelt(parts.get((int) number - 1));
    }

    String partList() {
        TableDefinition table = owner.table().definition();
        VectorIndex vectors = table.vectorIndex(name).orElse(null);
        IdleIndex declared = owner.notes().idle().get(TableKeys.indexName(name));
        return vectors != null
                ? new VectorIndexText(table, vectors, PgText::name).columns()
                : owner.notes()
                        .partList(
                                TableKeys.indexName(name),
                                declared == null
                                        ? parts.stream().map(PgIndex::spelt).toList()
                                        : declared.partsWithClasses(PgIndex::spelt));
    }

    /** In the list of an index, any expression but a call has parentheses of its own. */
    private static String spelt(String part) {
        String text = PgText.expression(part, false)
                .replaceFirst("(?i)^to_tsvector\\(('\\w+'),", "to_tsvector($1::regconfig,");
        return RuleText.column(part) != null || text.matches("(?s)(?!CAST)\\w+\\(.*") ? text : "(" + text + ")";
    }

    /** The clause INCLUDE after a blank, or nothing. */
    String included() {
        List<String> columns = owner.notes().included().getOrDefault(TableKeys.indexName(name), List.of());
        return columns.isEmpty() ? "" : " INCLUDE " + PgText.names(columns);
    }

    String definition(boolean isPretty) {
        return "CREATE " + (isUnique() ? "UNIQUE " : "") + "INDEX " + PgText.name(name) + " ON "
                + (isPretty ? "" : namespace().text() + ".") + PgText.name(owner.name())
                + " USING " + method().text() + " " + partList() + included()
                + (nullsAreEqual() ? " NULLS NOT DISTINCT" : "")
                + (condition == null ? "" : " WHERE " + PgText.expression(condition, isPretty));
    }

    /** Whether a part, counted from 1, has a property of its order. Null for any other property or part. */
    @Nullable
    Boolean has(long number, String property) {
        if (number < 1 || number > parts.size()) {
            return null;
        }
        String order = owner.notes().order(TableKeys.indexName(name), (int) number - 1);
        boolean hasNullsFirst = order.equals("DESC") || order.endsWith("FIRST");
        return switch (property) {
            case "asc" -> !order.startsWith("DESC");
            case "desc" -> order.startsWith("DESC");
            case "nulls_first" -> hasNullsFirst;
            case "nulls_last" -> !hasNullsFirst;
            case "orderable" -> isOrdered;
            default -> null;
        };
    }
}
