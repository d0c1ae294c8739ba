package io.partita.planner.binder.definition.sketch;

import io.partita.engine.api.system.StoredNames;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Statement;
import io.partita.planner.binder.syntax.PostgresqlLabels;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.table.TableKeys;
import io.partita.planner.values.type.NameLength;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Names the parts of a sketch that a statement leaves without a name: {@code orders_customer_fkey}, and then {@code orders_customer_fkey1}. */
public final class MadeNames {
    /** Where names are not cut as in PostgreSQL, this leaves room for a suffix within the limit of the store. */
    private static final int LONGEST_STEM = 200;

    private final TableSketch sketch;
    private final SharedNames others;

    MadeNames(TableSketch sketch) {
        this.sketch = sketch;
        this.others = new SharedNames(sketch.binding, sketch.name);
    }

    private boolean areExact() {
        return sketch.names().areExact();
    }

    /** For a check or a foreign key. */
    public String ofConstraint(Collection<String> columns, String suffix) {
        return free(columns, suffix, others::hasConstraint);
    }

    /** For a primary key or a unique constraint. */
    public String ofKey(Collection<String> columns, String suffix) {
        return free(columns, suffix, name -> others.hasConstraint(name) || isOfRelation(name));
    }

    /** PostgreSQL also names the columns after INCLUDE. */
    public String ofUnique(List<String> columns, List<Identifier> included) {
        return ofKey(
                Stream.concat(
                                columns.stream(),
                                included.stream().filter(any -> areExact()).map(Identifier::text))
                        .toList(),
                "key");
    }

    public String ofIndex(Statement.IndexDeclaration index) {
        return ofIndex(
                index.columns().stream().map(Statement.IndexColumn::value).toList(),
                index.projection().map(Statement.ProjectionClause::included).orElse(List.of()));
    }

    /** PostgreSQL names an expression as it would in a result, and the dialect sql by its columns. */
    public String ofIndex(List<Expression> parts, List<Identifier> included) {
        Set<String> words = new LinkedHashSet<>();
        if (areExact()) {
            Stream.concat(parts.stream().map(this::label), included.stream().map(Identifier::text))
                    .forEach(word -> words.add(first(number -> word + number, words::contains)));
        } else {
            parts.stream().flatMap(part -> RuleText.roots(part).stream()).forEach(root -> words.add(root.text()));
        }
        return free(words, "idx", this::isOfRelation);
    }

    private String label(Expression written) {
        Expression part = sketch.scope().unqualified(written);
        if (part instanceof Expression.FunctionCall call && RuleText.isSwitch(call)) {
            return label(call.arguments().get(0));
        }
        String label = PostgresqlLabels.alias(new Query.Output(part, Optional.empty(), part.position()))
                .orElseGet(() -> RuleText.roots(part).get(0).folded())
                .text();
        return label.equals(PostgresqlLabels.UNNAMED) ? "expr" : label;
    }

    /** The stored name for the sequence of a column, in the case in which the catalog shows it. */
    public String ofSequence(String column) {
        String table = StoredNames.shown(sketch.name);
        if (!areExact() || !StoredNames.of(table).equals(table)) {
            // A right on a sequence follows from the stored name of its table.
            return sketch.name + "_" + column + "_seq";
        }
        return others.sequenceKey(first(
                number -> NameLength.joined(table, column, "seq" + number),
                name -> others.hasSequence(name)
                        || others.relation(name).isPresent()
                        || sketch.sequences.stream().anyMatch(others.sequenceKey(name)::equalsIgnoreCase)
                        || (sketch.newSequence != null
                                && sketch.newSequence.name().equalsIgnoreCase(others.sequenceKey(name)))));
    }

    /** Whether another table, view or sequence keeps a new index of the sketch from having a name. */
    public boolean isOfRelation(String name) {
        return areExact() && others.relation(name).isPresent();
    }

    /** Refuses the new indexes of a finished sketch whose names other objects have. */
    public void requireFreeIndexes(Position position) {
        if (!areExact()) {
            return;
        }
        if (!sketch.key.isEmpty()
                && sketch.partIndexNames().contains(sketch.keyName())
                && (sketch.before == null
                        || !new TableSketch(sketch.binding, sketch.before)
                                .partIndexNames()
                                .contains(sketch.keyName()))) {
            throw SharedNames.taken("the primary key", position);
        }
        Set<String> names = sketch.indexNames();
        if (sketch.before != null) {
            names.removeAll(new TableSketch(sketch.binding, sketch.before).indexNames());
        }
        SharedNames beside = sketch.before == null ? others : new SharedNames(sketch.binding, sketch.before.name());
        for (String name : names) {
            beside.relation(name).ifPresent(other -> {
                throw SharedNames.taken(other, position);
            });
        }
    }

    private String free(Collection<String> columns, String suffix, Predicate<String> isOfOther) {
        String table = StoredNames.shown(sketch.name);
        List<String> own = sketch.partNames().stream().map(TableKeys::indexName).toList();
        Predicate<String> isOwn = name -> own.contains(TableKeys.indexName(name));
        if (areExact()) {
            return first(
                    number -> NameLength.joined(table, String.join("_", columns), suffix + number),
                    isOwn.or(isOfOther));
        }
        String stem = Stream.concat(Stream.of(table), columns.stream()).collect(Collectors.joining("_"));
        return first(number -> stem.substring(0, Math.min(stem.length(), LONGEST_STEM)) + "_" + suffix + number, isOwn);
    }

    /** The first name that is not taken. The function gets an empty text, and then 1, 2 and so on. */
    private static String first(UnaryOperator<String> numbered, Predicate<String> isTaken) {
        return IntStream.iterate(0, number -> number + 1)
                .mapToObj(number -> numbered.apply(number == 0 ? "" : Integer.toString(number)))
                .filter(isTaken.negate())
                .findFirst()
                .orElseThrow();
    }
}
