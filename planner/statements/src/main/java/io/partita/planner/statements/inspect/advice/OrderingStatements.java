package io.partita.planner.statements.inspect.advice;

import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.validation.TableValidation;
import io.partita.planner.catalog.constraint.KeyParts;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.table.Ordering;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableKeys;
import io.partita.planner.catalog.table.TableTraits;
import io.partita.planner.plans.TableAccess;
import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.plans.path.AccessTarget;
import io.partita.planner.plans.path.ColumnRange;
import io.partita.planner.plans.path.KeyedAccess;
import io.partita.planner.plans.path.OrderedKey;
import io.partita.planner.plans.path.PackedTerms;
import io.partita.planner.plans.path.RangeMatcher;
import io.partita.planner.plans.path.Reach;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.statements.inspect.forecast.GivenValues;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.predicate.AttributePaths;
import io.partita.planner.values.predicate.KeyTerm;
import io.partita.planner.values.predicate.KnownValues;
import io.partita.planner.values.predicate.PredicateSimplifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tries the keys that a table could have in order on the conditions of one access, with the planner's own matcher. */
final class OrderingStatements {
    private static final String OPTION = "(" + Ordering.OPTION + " = true)";

    private final TableAccess access;
    private final SqlTable table;
    private final List<Scalar> conjuncts;
    private final KnownValues known;
    private final boolean isInUtc;
    private final boolean needsBuckets;

    /** A key, and the statement that orders it; null if it is ordered already. */
    private record Proposal(KeySchema key, @Nullable String statement) {}

    private OrderingStatements(TableAccess access, SqlTable table, ReadContext context) {
        this.access = access;
        this.table = table;
        this.conjuncts = Stream.of(access.filter(), access.remainder())
                .filter(Objects::nonNull)
                .flatMap(predicate -> PredicateSimplifier.conjunctsOf(predicate).stream())
                .toList();
        this.known = new GivenValues(context.arguments());
        this.isInUtc = context.execution().options().isInUtc();
        this.needsBuckets = !context.store().capabilities().orderedKeys();
    }

    /** Empty if no order can help the access. */
    static Optional<OrderingStatements> of(TableAccess access, ReadContext context) {
        return access.path().targets().stream()
                .map(AccessPath.Target::table)
                .findFirst()
                .filter(table -> !access.hints().pinsPath()
                        && Ordering.isPossible(table, context.store().capabilities()))
                .map(table -> new OrderingStatements(access, table, context));
    }

    /** One statement, or one for each alternative of an OR that needs an order. */
    Stream<String> forConditions() {
        return forConjuncts(conjuncts)
                .map(Stream::of)
                .orElseGet(() -> KeyedAccess.alternatives(conjuncts).stream()
                        .filter(alternative -> access.path().reach() != Reach.ALL
                                || alternative.stream()
                                        .noneMatch(conjunct -> KeyTerm.of(conjunct) instanceof KeyTerm.Equality))
                        .flatMap(alternative -> forConjuncts(alternative).stream()));
    }

    /** An equality needs no order, and a scan names its index itself. */
    private Optional<String> forConjuncts(List<Scalar> given) {
        return first(given, given, key -> {
            ColumnRange range = RangeMatcher.match(key, given, known).range();
            return range.width() > 0
                    && (range.reach() != Reach.EQUALITY || access.path().reach() != Reach.ALL);
        });
    }

    Optional<String> forOrder(WantedOrder order) {
        List<Scalar> given = new ArrayList<>(conjuncts);
        if (order.skipsNulls()) {
            given.add(ScalarFunctions.NOT.of(ScalarFunctions.IS_NULL.of(order.value())));
        }
        return first(
                List.of(order.value()),
                given,
                key -> key.columns().get(0).givesOrder() && key.columns().get(0).is(order.value(), known));
    }

    /** The index by which a join can look up a column of a SQL table; empty if a key begins with that column already. */
    Optional<String> forLookups(Scalar value) {
        if (!table.isSqlTable()
                || !(value instanceof Scalar.Attribute attribute)
                || !attribute.path().isTopLevel()) {
            return Optional.empty();
        }
        String column = attribute.path().attribute();
        boolean hasKey = existing()
                .map(proposal -> TableKeys.parts(
                        proposal.key().attributes(), table.rules().packed()))
                .anyMatch(parts -> parts.indexOf(column) == 0);
        return hasKey ? Optional.empty() : created(column).map(possible -> indexOn(column));
    }

    private Optional<String> first(List<Scalar> read, List<Scalar> given, Predicate<OrderedKey> serves) {
        return Stream.concat(
                        existing(),
                        AttributePaths.of(read).attributes().stream()
                                .sorted()
                                .flatMap(column -> created(column).stream()))
                .filter(proposal ->
                        ordered(proposal.key(), given).filter(serves).isPresent())
                .findFirst()
                .map(Proposal::statement)
                .map(this::withWriters);
    }

    /** Buckets have hidden keys, which serve only a table that SQL alone writes. */
    private String withWriters(String statement) {
        return needsBuckets && !TableTraits.hasOnlySqlWriters(table.definition().tags())
                ? "if only SQL writes the table, " + TableTraits.declaringSqlWriters(table.name()) + "; " + statement
                : statement;
    }

    /** A key as it would be in order; empty if it would lack rows that meet the conditions. */
    private Optional<OrderedKey> ordered(KeySchema key, List<Scalar> given) {
        AccessTarget target = AccessTarget.of(
                table,
                new IndexDefinition("proposed", IndexDefinition.Scope.GLOBAL, key.inOrder(), IndexProjection.ALL));
        KeyParts packed = PackedTerms.of(table, key).get(key.partition().name());
        boolean hasAllRows = (table.isSqlTable() || target.sparseBeyond(given).isEmpty())
                && (packed == null
                        || packed.condition() == null
                        || new PackedTerms(given, known).implies(packed.condition()));
        return hasAllRows ? OrderedKey.of(target, isInUtc) : Optional.empty();
    }

    private Stream<Proposal> existing() {
        TableDefinition definition = table.definition();
        String alter = "ALTER TABLE " + RuleText.ofName(table.name());
        Stream<Proposal> ofTable = table.primaryKey().isEmpty() || (needsBuckets && isFull())
                ? Stream.empty()
                : Stream.of(new Proposal(
                        definition.key(), Ordering.hasOrderedKey(definition) ? null : alter + " SET " + OPTION));
        return Stream.concat(
                ofTable,
                TableKeys.declaredIndexes(definition).stream()
                        .filter(IndexDefinition::isGlobal)
                        .map(index -> new Proposal(
                                index.key(),
                                Ordering.isOrdered(index.key())
                                        ? null
                                        : alter + " ALTER INDEX " + RuleText.ofName(index.name()) + " SET " + OPTION)));
    }

    /** Only a declared column is sure to have one type, as the key of an index must. */
    private Optional<Proposal> created(String column) {
        return table.definition().columns().stream()
                .filter(declared ->
                        declared.name().equals(column) && declared.type().mayBeKey() && !isFull())
                .findFirst()
                .map(declared -> new Proposal(
                        new KeySchema(new KeySchema.KeyAttribute(column, declared.type()), null),
                        indexOn(column) + " WITH " + OPTION));
    }

    private String indexOn(String column) {
        return "CREATE INDEX ON " + RuleText.ofName(table.name()) + " (" + RuleText.ofName(column) + ")";
    }

    private boolean isFull() {
        return table.definition().indexes().stream()
                        .filter(IndexDefinition::isGlobal)
                        .count()
                >= TableValidation.MAX_GLOBAL_INDEXES;
    }
}
