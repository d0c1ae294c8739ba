package io.partita.planner.optimizer.path;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.planner.catalog.constraint.PackedKey;
import io.partita.planner.catalog.entity.TrustedRules;
import io.partita.planner.catalog.table.Ordering;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableKeys;
import io.partita.planner.plans.path.AccessTarget;
import io.partita.planner.plans.path.KeyMatcher;
import io.partita.planner.plans.path.KeyedAccess;
import io.partita.planner.plans.path.PathText;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.UntypedText;
import io.partita.planner.values.predicate.KeyTerm;
import io.partita.planner.values.predicate.KnownValues;
import io.partita.planner.values.predicate.Presence;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What would avoid a scan: a key condition, a condition that makes an index usable, or an index to create. */
final class ScanAdvice {
    private final AccessRequest request;
    private final KnownValues known;
    private final SqlTable table;

    ScanAdvice(AccessRequest request, KnownValues known) {
        this.request = request;
        this.known = known;
        this.table = request.table();
    }

    List<String> list() {
        List<String> advice = new ArrayList<>();
        List<IndexDefinition> indexes = table.description().definition().indexes();
        if (request.index() == null) {
            TrustedRules.advice(request.rules().trusted(), table.definition(), request.conjuncts(), known)
                    .ifPresent(advice::add);
            addSparse(indexes, advice);
            addCreatable(advice);
            if (advice.isEmpty() && !request.rules().namedOnly()) {
                addForAlternatives(advice);
            }
            if (!TableKeys.parts(key(null).partitions(), table.rules().packed()).isEmpty()) {
                advice.add("a condition on the partition key: " + condition(key(null)));
            }
        }
        for (IndexDefinition index : indexes) {
            boolean isRead = index.name().equals(request.index());
            boolean hasOtherKey = !index.key().partitions().contains(key(null).partition());
            boolean isInternal = Ordering.isKeyIndex(index) || index.name().endsWith(TableKeys.SIBLING);
            if (isRead || (request.index() == null && hasOtherKey && !isInternal && !isMatched(index))) {
                advice.add("a condition on the partition key of index " + PathText.quoted(index.name()) + ": "
                        + condition(index.key()));
            }
        }
        return advice;
    }

    /** An index that follows more conjuncts than a path by key does: on the attributes with values, and then on one with bounds. */
    List<String> narrowing(CostedPath path) {
        if (path.split().isEmpty() || request.index() != null || request.rules().namedOnly()) {
            return List.of();
        }
        List<KeyTerm> followed = path.cardinality().narrowing().stream()
                .map(KeyTerm::of)
                .filter(Objects::nonNull)
                .toList();
        Predicate<KeyTerm> isFollowed =
                term -> followed.stream().anyMatch(each -> each.attribute().equals(term.attribute()));
        List<KeyTerm> usable = terms().stream()
                .filter(term -> type(term) != null)
                .sorted(Comparator.comparing(isFollowed.negate()::test))
                .toList();
        List<KeyTerm> key = new ArrayList<>(
                usable.stream().filter(KeyTerm.Equality.class::isInstance).toList());
        usable.stream()
                .filter(term -> !(term instanceof KeyTerm.Equality))
                .reduce((first, later) -> later)
                .ifPresent(key::add);
        Optional<KeyTerm> added = key.stream().filter(isFollowed.negate()).findFirst();
        if (added.isEmpty() || hasKeyOn(List.of(key.get(0), added.get()))) {
            return List.of();
        } else if (table.isSqlTable() && key.stream().allMatch(term -> declared(term.attribute()) != null)) {
            return List.of(key.stream()
                    .map(this::column)
                    .distinct()
                    .collect(Collectors.joining(", ", "CREATE INDEX ON " + PathText.quoted(table.name()) + " (", ")")));
        }
        return List.of(globalIndex(added.get(), key.get(0), added.filter(term -> !term.equals(key.get(0)))));
    }

    /** Such a key exists, and something else has kept the planner from it. */
    private boolean hasKeyOn(List<KeyTerm> terms) {
        Set<String> wanted = terms.stream().map(KeyTerm::attribute).collect(Collectors.toSet());
        return Stream.concat(
                        Stream.of(key(null)),
                        table.definition().indexes().stream().map(IndexDefinition::key))
                .anyMatch(key -> TableKeys.parts(key.attributes(), table.rules().packed()).stream()
                        .limit(wanted.size())
                        .toList()
                        .containsAll(wanted));
    }

    private String globalIndex(KeyTerm naming, KeyTerm partition, Optional<KeyTerm> sort) {
        return "CREATE GLOBAL INDEX " + PathText.quoted(freeName("by_" + naming.attribute())) + " ON "
                + PathText.quoted(table.name()) + " (" + column(partition) + " PARTITION KEY"
                + sort.map(term -> ", " + column(term) + " SORT KEY").orElse("") + ")";
    }

    private KeySchema key(@Nullable IndexDefinition index) {
        return index == null ? table.description().definition().key() : index.key();
    }

    /** In the columns and expressions that the table declares, with the condition of a partial index. */
    private String condition(KeySchema key) {
        Map<String, PackedKey> packed = table.rules().packed();
        Stream<String> equalities = TableKeys.parts(key.attributes(), packed).stream()
                .limit(key.partitions().size())
                .map(part -> part + " = …");
        return Stream.concat(equalities, Stream.ofNullable(TableKeys.condition(key, packed)))
                .collect(Collectors.joining(" AND "));
    }

    private boolean isMatched(IndexDefinition index) {
        return new KeyMatcher(request.table(), index.key(), known)
                .match(request.conjuncts())
                .isPresent();
    }

    /** An index whose partition key is known, but which may lack items that qualify. */
    private void addSparse(List<IndexDefinition> indexes, List<String> advice) {
        for (IndexDefinition index : indexes) {
            List<String> sparse = AccessTarget.of(table, index).sparseBeyond(request.conjuncts());
            if (!sparse.isEmpty() && isMatched(index) && !mayLack(sparse.get(0))) {
                advice.add("index " + PathText.quoted(index.name()) + " holds only the items that have "
                        + PathText.quoted(sparse.get(0)) + ": add AND " + PathText.quoted(sparse.get(0))
                        + " IS NOT NULL, or read it by its name, FROM " + PathText.quoted(table.name()) + "."
                        + PathText.quoted(index.name()));
            }
        }
    }

    /** Whether the statement itself asks for items without the attribute. */
    private boolean mayLack(String attribute) {
        return request.conjuncts().stream().anyMatch(conjunct -> Presence.isAbsence(conjunct, attribute));
    }

    /** An index on the attribute that the statement pins, and on one that it bounds. */
    private void addCreatable(List<String> advice) {
        Optional<KeyTerm> pinned = terms().stream()
                .filter(term -> term instanceof KeyTerm.Equality && !isPartitionKey(term.attribute()))
                .findFirst();
        if (pinned.isEmpty() || type(pinned.get()) == null || request.rules().mustBeConsistent()) {
            return;
        }
        Optional<KeyTerm> bounded = terms().stream()
                .filter(term -> !term.attribute().equals(pinned.get().attribute()) && type(term) != null)
                .findFirst();
        if (table.isSqlTable() && declared(pinned.get().attribute()) != null) {
            String second = bounded.filter(term -> declared(term.attribute()) != null)
                    .map(term -> ", " + column(term))
                    .orElse("");
            advice.add("CREATE INDEX ON " + PathText.quoted(table.name()) + " (" + column(pinned.get()) + second + ")");
            return;
        }
        advice.add(globalIndex(pinned.get(), pinned.get(), bounded));
    }

    /** An OR needs an index for each alternative that no key serves. */
    private void addForAlternatives(List<String> advice) {
        List<String> statements = new ArrayList<>();
        for (List<Scalar> alternative : KeyedAccess.alternatives(request.conjuncts())) {
            ScanAdvice part = new ScanAdvice(request.with(alternative), known);
            if (part.terms().stream()
                    .noneMatch(term -> term instanceof KeyTerm.Equality && isPartitionKey(term.attribute()))) {
                part.addCreatable(statements);
            }
        }
        statements.stream().distinct().forEach(advice::add);
    }

    private String freeName(String wanted) {
        return Stream.iterate(TableKeys.indexName(wanted), name -> name + "_2")
                .filter(name -> table.definition().indexes().stream()
                        .noneMatch(index -> index.name().equalsIgnoreCase(name)))
                .findFirst()
                .orElseThrow();
    }

    private List<KeyTerm> terms() {
        List<KeyTerm> terms = new ArrayList<>();
        for (Scalar conjunct : request.conjuncts()) {
            KeyTerm term = KeyTerm.of(conjunct);
            if (term != null) {
                terms.add(term);
            }
        }
        return terms;
    }

    private boolean isPartitionKey(String attribute) {
        return key(null).partition().name().equals(attribute)
                || table.description().definition().indexes().stream()
                        .anyMatch(index -> index.key().partitions().size() == 1
                                && index.key().partition().name().equals(attribute));
    }

    /** The name, with its type where the table does not declare it. */
    private String column(KeyTerm term) {
        String name = PathText.quoted(term.attribute());
        return declared(term.attribute()) != null ? name : name + " " + spelled(type(term));
    }

    private static String spelled(@Nullable AttributeType type) {
        return type == null ? "" : type == AttributeType.N ? "NUMBER" : type == AttributeType.B ? "BINARY" : "STRING";
    }

    /** The type of the attribute as declared or as the statement compares it; null if it cannot be a key. */
    private @Nullable AttributeType type(KeyTerm term) {
        AttributeType declared = declared(term.attribute());
        AttributeType type = declared == null ? compared(term) : declared;
        return type != null && type.mayBeKey() ? type : null;
    }

    private @Nullable AttributeType declared(String attribute) {
        for (KeyAttribute key : key(null).attributes()) {
            if (key.name().equals(attribute)) {
                return key.type();
            }
        }
        return table.description().definition().columns().stream()
                .filter(column -> column.name().equals(attribute))
                .map(column -> column.type())
                .findFirst()
                .orElse(null);
    }

    private @Nullable AttributeType compared(KeyTerm term) {
        if (term instanceof KeyTerm.Equality equality) {
            return equality.values().isEmpty()
                    ? null
                    : known.type(UntypedText.strip(equality.values().get(0)));
        } else if (term instanceof KeyTerm.Bound bound) {
            return known.type(UntypedText.strip(bound.value()));
        } else if (term instanceof KeyTerm.Interval interval) {
            return known.type(UntypedText.strip(interval.low()));
        }
        return AttributeType.S;
    }
}
