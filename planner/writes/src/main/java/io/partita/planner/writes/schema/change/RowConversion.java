package io.partita.planner.writes.schema.change;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.system.StoredNames;
import io.partita.engine.api.table.KeySchema;
import io.partita.planner.catalog.SequenceFunction;
import io.partita.planner.catalog.Sequences;
import io.partita.planner.catalog.column.ColumnRule;
import io.partita.planner.catalog.column.ColumnRules;
import io.partita.planner.catalog.column.IdentityColumn;
import io.partita.planner.catalog.constraint.RowRules;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.RowRewrite;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarText;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.predicate.ScalarPaths;
import io.partita.planner.values.row.Hidden;
import io.partita.planner.values.row.Row;
import io.partita.planner.writes.request.IdentityValues;
import io.partita.planner.writes.send.WriteKeys;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes a row of a table what it is after a change. For one thread. */
final class RowConversion {
    private final RowRewrite rewrite;
    private final SqlTable target;
    private final ColumnRules columns;
    private final Arguments arguments;
    private final Sequences sequences;
    private final IdentityValues numbers;
    private final Map<String, AttributeValue> constants = new HashMap<>();

    /** The columns that get values under a name that was not declared. An application may have written that attribute already. */
    private final Set<String> claimed = new TreeSet<>();

    private final Set<String> formerlyGenerated;
    private final KeySchema formerKey;
    private long highest;

    RowConversion(RowRewrite rewrite, SqlTable before, SqlTable target, ChangeContext context) {
        this.rewrite = rewrite;
        this.target = target;
        this.formerlyGenerated = before.rules().declarations().generated().keySet();
        this.formerKey = before.definition().key();
        claimed.addAll(rewrite.renamed().keySet());
        claimed.addAll(rewrite.computed().keySet());
        claimed.removeIf(column -> Hidden.isName(column) || formerKey.contains(column));
        before.definition().columns().forEach(column -> claimed.remove(column.name()));
        this.columns = ColumnRules.of(target.definition());
        this.arguments = context.reads().arguments();
        this.sequences = context.catalog().sequences();
        this.numbers = new IdentityValues(sequences, context.execution(), 1);
        rewrite.filled().forEach((column, value) -> {
            AttributeValue constant = value.isConstant() ? value.evaluate(Row.EMPTY, arguments) : null;
            if (Truth.isKnown(constant)) {
                constants.put(column, columns.of(column).assign(constant, arguments));
            }
        });
    }

    /** The defaults that are the same for all rows. */
    Map<String, AttributeValue> constants() {
        return constants;
    }

    /** The columns that get a value of their own in each row. */
    Stream<String> individual() {
        return Stream.of(
                        rewrite.renamed().keySet().stream(),
                        rewrite.computed().keySet().stream(),
                        Stream.ofNullable(rewrite.numbered()),
                        rewrite.filled().keySet().stream()
                                .filter(column -> !rewrite.filled().get(column).isConstant()))
                .flatMap(Function.identity());
    }

    /** @throws QueryException if a column does not take its value */
    Item convert(Item row) {
        Map<String, AttributeValue> converted = new HashMap<>(row.attributes());
        converted.keySet().removeAll(rewrite.removed());
        rewrite.renamed()
                .forEach((column, origin) ->
                        converted.compute(column, (name, old) -> orOwn(row.get(origin), row, column)));
        rewrite.computed()
                .forEach((column, value) -> converted.compute(
                        column,
                        (name, old) -> target.rowRules().generated().containsKey(column)
                                ? old
                                : orNull(
                                        assigned(column, orOwn(computed(value, row, column), row, column)),
                                        old,
                                        column)));
        constants.forEach(converted::putIfAbsent);
        rewrite.filled()
                .forEach((column, value) -> converted.computeIfAbsent(
                        column, absent -> value.isConstant() ? null : assigned(column, drawn(value))));
        if (rewrite.numbered() != null) {
            number(converted);
        }
        if (!target.definition().takesAnyIndexKeys()) {
            // A row may have had NULL since before the index, which the store would now refuse.
            target.definition()
                    .vectorIndexes()
                    .forEach(index ->
                            index.attributes().forEach(name -> converted.remove(name, AttributeValue.nullValue())));
        }
        for (String column : rewrite.referenced()) {
            if (Truth.isKnown(row.get(column))
                    ? !row.get(column).equals(converted.get(column))
                    : Truth.isKnown(converted.get(column))) {
                throw new QueryException(
                        QueryErrorCode.DEPENDENT_OBJECTS,
                        "the change would give " + column + " = " + ScalarText.of(row.get(column)) + " of table \""
                                + target.name()
                                + "\" another value, and a foreign key refers to it; drop that constraint first, and add it again afterwards");
            }
        }
        Item item = Item.of(converted);
        WriteKeys.require(target, item);
        Item complete = target.rowRules().complete(item);
        requireGenerated(complete);
        claimed.forEach(column -> requireKept(row, column, complete.get(column)));
        return complete;
    }

    /** The rules of a table convert no text, so a new generated column would stay empty where an SDK has stored a number as text. */
    private void requireGenerated(Item row) {
        target.rowRules().generated().forEach((column, value) -> {
            if (formerlyGenerated.contains(column) || Truth.isKnown(row.get(column))) {
                return;
            }
            for (String input : ((RowRules.Generating) ((Scalar.Call) value).function()).inputs()) {
                AttributeValue stored = row.get(input);
                if (stored instanceof AttributeValue.StringValue
                        && columns.of(input).stored() == AttributeType.N) {
                    throw new QueryException(
                            QueryErrorCode.TYPE_MISMATCH,
                            column + " has no value where " + input + " = " + ScalarText.of(stored)
                                    + "; first run UPDATE " + RuleText.ofName(StoredNames.shown(target.name()))
                                    + " SET %1$s = CAST(%1$s AS NUMBER) WHERE TYPEOF(%1$s) = 'S'"
                                            .formatted(RuleText.ofName(input)));
                }
            }
        });
    }

    /** An expression has no value at all for an operand of another type, which an SDK may have stored. That must not remove the old one. */
    private @Nullable AttributeValue computed(Scalar expression, Item row, String column) {
        AttributeValue value = expression.evaluate(row, arguments);
        if (value == null && Truth.isKnown(row.get(column))) {
            List<Path> paths = new ArrayList<>();
            ScalarPaths.collect(expression, paths);
            if (!paths.isEmpty() && paths.stream().allMatch(path -> Truth.isKnown(path.in(row)))) {
                throw new QueryException(
                        QueryErrorCode.TYPE_MISMATCH,
                        ScalarText.of(expression, arguments) + " has no value where " + column + " = "
                                + ScalarText.of(row.get(column)) + "; correct such rows with UPDATE first");
            }
        }
        return value;
    }

    /** A stored NULL stays one. */
    private @Nullable AttributeValue orNull(
            @Nullable AttributeValue value, @Nullable AttributeValue old, String column) {
        return value == null && !Truth.isKnown(old) && columns.of(column).takesNull() ? old : value;
    }

    /** A row that gets no value for a claimed column keeps its own. */
    private @Nullable AttributeValue orOwn(@Nullable AttributeValue value, Item row, String column) {
        return !Truth.isKnown(value) && claimed.contains(column) && row.get(column) != null ? row.get(column) : value;
    }

    private void requireKept(Item row, String column, @Nullable AttributeValue value) {
        if (Truth.isKnown(row.get(column)) && !row.get(column).equals(value)) {
            String key = formerKey.attributes().stream()
                    .filter(attribute -> !Hidden.isName(attribute.name()))
                    .map(attribute -> attribute.name() + " = " + ScalarText.of(row.get(attribute.name())) + ", ")
                    .collect(Collectors.joining());
            throw new QueryException(
                    QueryErrorCode.DUPLICATE_OBJECT,
                    "an item of \"" + target.name() + "\" already has the attribute " + column + " (" + key + column
                            + " = "
                            + ScalarText.of(row.get(column)) + "), and the change would "
                            + (value == null ? "remove it" : "replace it by " + ScalarText.of(value))
                            + "; REMOVE the unwanted values with UPDATE first, or choose another name");
        }
    }

    private @Nullable AttributeValue drawn(Scalar value) {
        String sequence = SequenceFunction.numbering(value, arguments);
        return sequence == null ? value.evaluate(Row.EMPTY, arguments) : AttributeValue.of(numbers.next(sequence));
    }

    private @Nullable AttributeValue assigned(String column, @Nullable AttributeValue value) {
        ColumnRule rule = columns.of(column);
        if (!Truth.isKnown(value) && rule.isRequired()) {
            throw rule.missing();
        }
        return Truth.isKnown(value) ? rule.assign(value, arguments) : null;
    }

    private void number(Map<String, AttributeValue> row) {
        if (row.get(rewrite.numbered()) instanceof AttributeValue.NumberValue given) {
            highest = Math.max(highest, given.value().longValue());
        } else {
            row.put(rewrite.numbered(), AttributeValue.of(numbers.next(sequence())));
        }
    }

    private String sequence() {
        return IdentityColumn.of(target.definition()).sequence();
    }

    /** Lets a new identity column go on above the numbers that rows had. */
    void finish() {
        if (highest > 0) {
            sequences.pass(sequence(), highest);
        }
    }
}
