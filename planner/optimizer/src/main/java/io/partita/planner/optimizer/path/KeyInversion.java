package io.partita.planner.optimizer.path;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.catalog.entity.SolvedKey;
import io.partita.planner.catalog.entity.StoredConditions;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.expression.Coercion;
import io.partita.planner.values.expression.KeyFunction;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.expression.UntypedText;
import io.partita.planner.values.predicate.ComputedKey;
import io.partita.planner.values.predicate.KeyTerm;
import io.partita.planner.values.predicate.KnownValues;
import io.partita.planner.values.predicate.LikeText;
import io.partita.planner.values.predicate.PredicateSimplifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Says conditions on what is computed of a key as conditions on the key itself, so that a path by the key is found:
 *
 * <ul>
 *   <li>where the key begins with {@code P}, {@code SUBSTRING(key, length of P + 1) = x} is {@code key = P || x}; so are
 *       IN, the beginning, and, because strings with one beginning are in the order of what is behind it, comparisons;
 *   <li>{@code UNSHARD(key, n) = x} is {@code key IN (x || '#0', ..., x || '#' || (n - 1))}.
 * </ul>
 *
 * <p>The same items satisfy the conjuncts before and after. Only what qualifies an item by being true is rewritten, so
 * nothing below a NOT: there it would matter whether something is false or unknown.
 */
final class KeyInversion {
    private final SqlTable table;
    private final KnownValues known;
    private final Map<String, AttributeType> keys = new HashMap<>();
    private final List<Scalar> conjuncts;
    /** The key values that were made, with what they certainly begin with. */
    private final Map<Scalar, String> made = new HashMap<>();

    private KeyInversion(SqlTable table, List<Scalar> conjuncts, KnownValues known) {
        this.table = table;
        this.known = known;
        TableDefinition definition = table.description().definition();
        addKeys(definition.key());
        definition.indexes().forEach(index -> addKeys(index.key()));
        this.conjuncts = conjuncts;
    }

    /** The conjuncts with all conditions that can be said of a key of the table or of its indexes said so. */
    static List<Scalar> apply(SqlTable table, List<Scalar> conjuncts, KnownValues known) {
        return conjuncts.isEmpty() ? conjuncts : new KeyInversion(table, conjuncts, known).apply();
    }

    private void addKeys(KeySchema key) {
        key.attributes().forEach(attribute -> keys.put(attribute.name(), attribute.type()));
    }

    private List<Scalar> apply() {
        Set<Scalar> inverted = new LinkedHashSet<>();
        for (Scalar conjunct : conjuncts) {
            inverted.addAll(PredicateSimplifier.conjunctsOf(inverted(conjunct)));
            StoredConditions.filter(conjunct).forEach(inverted::add);
        }
        if (!table.isSqlTable()) {
            inverted.addAll(SolvedKey.implied(conjuncts, table.definition()));
        }
        return new PrefixRanges(List.copyOf(inverted), made).narrowed();
    }

    private Scalar inverted(Scalar condition) {
        if (!(condition instanceof Scalar.Call call) || !(call.function() instanceof ScalarFunctions function)) {
            return condition;
        }
        return switch (function) {
            case AND, OR ->
                new Scalar.Call(
                        function, call.operands().stream().map(this::inverted).toList());
            case EQUAL, IN, LESS, LESS_OR_EQUAL, GREATER, GREATER_OR_EQUAL, BETWEEN, BEGINS_WITH ->
                inverted(typed(call), function);
            case LIKE -> beginning(call);
            default -> condition;
        };
    }

    private Scalar inverted(Scalar.Call call, ScalarFunctions function) {
        List<Scalar> values = call.operands().subList(1, call.operands().size());
        ComputedKey computed = ComputedKey.of(call.operands().get(0), known);
        if (computed == null
                || keys.get(computed.attribute().path().attribute()) != AttributeType.S
                || !values.stream().allMatch(this::mayBeText)) {
            return call;
        }
        return computed instanceof ComputedKey.Rest rest
                ? ofRest(call, function, rest, values)
                : ofShards(call, function, (ComputedKey.Unsharded) computed, values);
    }

    /** Untyped text reaches a key through a union of different types. It then takes the type of the key. */
    private Scalar.Call typed(Scalar.Call call) {
        AttributeType type = call.operands().get(0) instanceof Scalar.Attribute attribute
                        && attribute.path().isTopLevel()
                ? keys.get(attribute.path().attribute())
                : null;
        if (type == null) {
            return call;
        }
        return new Scalar.Call(
                call.function(),
                call.operands().stream()
                        .map(value -> type == AttributeType.N && UntypedText.isMarked(value)
                                ? Coercion.NUMBER.of(UntypedText.strip(value))
                                : UntypedText.strip(value))
                        .toList());
    }

    /** A pattern that asks for a beginning; of any other the beginning is said beside it. */
    private Scalar beginning(Scalar.Call like) {
        KeyTerm.Prefix prefix = LikeText.prefixTerm(
                "", like.operands().subList(1, like.operands().size()));
        if (prefix == null) {
            return like;
        }
        Scalar.Call beginning = new Scalar.Call(
                ScalarFunctions.BEGINS_WITH, List.of(like.operands().get(0), prefix.prefix()));
        Scalar inverted = inverted(beginning, ScalarFunctions.BEGINS_WITH);
        if (inverted.equals(beginning)) {
            return like;
        }
        return prefix.exact() ? inverted : new Scalar.Call(ScalarFunctions.AND, List.of(inverted, like));
    }

    /** A value of another type is compared as the language has it, without a key. */
    private boolean mayBeText(Scalar value) {
        AttributeType type = known.type(value);
        return value.isConstant() && (type == null || type == AttributeType.S || Spread.isSpread(value));
    }

    private Scalar ofRest(Scalar.Call call, ScalarFunctions function, ComputedKey.Rest rest, List<Scalar> values) {
        String beginning = beginning(rest);
        if (beginning == null) {
            return call;
        }
        List<Scalar> operands = new ArrayList<>();
        operands.add(rest.attribute());
        for (Scalar value : values) {
            Scalar key = KeyFunction.prefixed(beginning, value);
            made.put(key, beginning);
            operands.add(key);
        }
        return new Scalar.Call(function, operands);
    }

    /** The characters that are skipped, if the conjuncts say which they are. */
    private @Nullable String beginning(ComputedKey.Rest rest) {
        for (Scalar conjunct : conjuncts) {
            if (KeyTerm.of(conjunct) instanceof KeyTerm.Prefix prefix
                    && prefix.attribute().equals(rest.attribute().path().attribute())
                    && known.value(prefix.prefix()) instanceof StringValue text
                    && text.value().codePointCount(0, text.value().length()) >= rest.skipped()) {
                return text.value().substring(0, text.value().offsetByCodePoints(0, rest.skipped()));
            }
        }
        return null;
    }

    private static Scalar ofShards(
            Scalar.Call call, ScalarFunctions function, ComputedKey.Unsharded unsharded, List<Scalar> values) {
        if (function != ScalarFunctions.EQUAL && function != ScalarFunctions.IN) {
            return call;
        }
        List<Scalar> operands = new ArrayList<>();
        operands.add(unsharded.attribute());
        for (Scalar value : values) {
            operands.add(KeyFunction.shards(value, unsharded.separator(), unsharded.shards()));
        }
        return new Scalar.Call(ScalarFunctions.IN, operands);
    }

    /** The attribute in whose order a scalar is, among the items that satisfy the conjuncts; or null. */
    static @Nullable String orderedBy(Scalar scalar, SqlTable table, List<Scalar> conjuncts, KnownValues known) {
        if (ComputedKey.unordered(StoredConditions.order(scalar)) instanceof Scalar.Attribute attribute) {
            return attribute.path().isTopLevel() ? attribute.path().attribute() : null;
        }
        return ComputedKey.of(scalar, known) instanceof ComputedKey.Rest rest
                        && new KeyInversion(table, conjuncts, known).beginning(rest) != null
                ? rest.attribute().path().attribute()
                : null;
    }
}
