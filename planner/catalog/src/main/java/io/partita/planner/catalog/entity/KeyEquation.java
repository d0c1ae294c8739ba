package io.partita.planner.catalog.entity;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.values.expression.LookedUp;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.SourceName;
import io.partita.planner.values.expression.StoredValue;
import io.partita.planner.values.expression.SubqueryFunction;
import io.partita.planner.values.function.FunctionLibrary;
import io.partita.planner.values.predicate.AttributePaths;
import io.partita.planner.values.predicate.KeyTerm;
import io.partita.planner.values.predicate.PredicateSimplifier;
import io.partita.planner.values.row.Hidden;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A condition that says how a key attribute is made, such as {@code sk = 'ORDER#' || day || '#' || LOWER(id)}.
 *
 * @param unless the alternative under which an item needs no such key, or null
 * @param isRelied whether a rule has the word RELY, so that reads may take it for true of an index
 */
public record KeyEquation(
        KeyAttribute key, Scalar value, @Nullable Scalar unless, boolean isRelied) {
    KeyEquation(KeyAttribute key, Scalar value, @Nullable Scalar unless) {
        this(key, value, unless, false);
    }

    private static final Object SPLIT_PART = FunctionLibrary.get("SPLIT_PART").operator();
    private static final Object SUBSTRING = FunctionLibrary.get("SUBSTRING").operator();

    /** The equations among conjuncts, for the keys of a table and of its indexes. */
    public static List<KeyEquation> among(List<Scalar> conjuncts, TableDefinition table) {
        List<KeyEquation> equations = new ArrayList<>(0);
        for (Scalar conjunct : conjuncts) {
            if (conjunct instanceof Scalar.Call either && either.function() == ScalarFunctions.OR) {
                equations.addAll(conditional(either.operands(), table));
            } else {
                of(conjunct, null, table).ifPresent(equations::add);
            }
        }
        return equations;
    }

    /** One alternative makes the keys of a sparse index, and the others read none of them. */
    private static List<KeyEquation> conditional(List<Scalar> alternatives, TableDefinition table) {
        Scalar last = alternatives.get(alternatives.size() - 1);
        List<Scalar> others = alternatives.subList(0, alternatives.size() - 1);
        Scalar unless = others.size() == 1 ? others.get(0) : new Scalar.Call(ScalarFunctions.OR, others);
        List<Scalar> conjuncts = PredicateSimplifier.conjunctsOf(last);
        List<KeyEquation> equations = conjuncts.stream()
                .flatMap(each -> of(each, unless, table).stream())
                .filter(each -> !table.key().contains(each.name())
                        && !attributes(unless).contains(each.name()))
                .toList();
        return equations.size() == conjuncts.size() ? equations : List.of();
    }

    private static Optional<KeyEquation> of(Scalar conjunct, @Nullable Scalar unless, TableDefinition table) {
        if (!(conjunct instanceof Scalar.Call call)
                || call.function() != ScalarFunctions.EQUAL
                || call.has(KeyEquation::varies)) {
            return Optional.empty();
        }
        for (int side = 0; side < 2; side++) {
            Scalar value = call.operands().get(1 - side);
            String name = nameOf(call.operands().get(side));
            Optional<KeyAttribute> key = keys(table)
                    .flatMap(each -> each.attributes().stream())
                    .filter(each -> each.name().equals(name))
                    .findFirst();
            if (key.isPresent()) {
                return Optional.of(new KeyEquation(key.get(), value, unless));
            }
        }
        return Optional.empty();
    }

    /** A sort key with a known beginning goes on with the part that SPLIT_PART finds after it, and then with anything. */
    static Stream<KeyEquation> ofSplitKeys(List<Scalar> conjuncts, TableDefinition table) {
        return conjuncts.stream()
                .flatMap(conjunct -> conjunct instanceof Scalar.Call test
                                && !test.operands().isEmpty()
                                && SourceName.strip(test.operands().get(0)) instanceof Scalar.Call piece
                                && piece.function() == SPLIT_PART
                                && isPiece(piece)
                        ? Stream.of(piece)
                        : Stream.empty())
                .distinct()
                .flatMap(piece -> keys(table)
                        .flatMap(key -> key.sorts().stream())
                        .filter(key -> key.type() == AttributeType.S
                                && key.name().equals(nameOf(piece.operands().get(0))))
                        .limit(1)
                        .flatMap(key -> beginningBefore(piece, key, conjuncts).stream()
                                .map(beginning -> new KeyEquation(
                                        key,
                                        ScalarFunctions.CONCATENATE.of(
                                                ScalarFunctions.CONCATENATE.of(
                                                        new Scalar.Constant(AttributeValue.of(beginning)), piece),
                                                new Scalar.Attribute(Path.of(Hidden.PREFIX + "rest"))),
                                        null))));
    }

    private static Optional<String> beginningBefore(Scalar.Call piece, KeyAttribute key, List<Scalar> conjuncts) {
        String separator = InputTerms.literal(piece.operands().get(1));
        if (separator == null
                || separator.length() != 1
                || !(piece.operands().get(2) instanceof Scalar.Constant constant)
                || !(constant.value() instanceof AttributeValue.NumberValue place)) {
            return Optional.empty();
        }
        Stream<String> known = conjuncts.stream()
                .map(KeyTerm::of)
                .filter(term ->
                        term instanceof KeyTerm.Prefix && term.attribute().equals(key.name()))
                .map(term -> InputTerms.literal(((KeyTerm.Prefix) term).prefix()))
                .filter(text -> text != null && text.endsWith(separator));
        return Stream.concat(known, Stream.of(""))
                .filter(text -> place.value()
                                .compareTo(BigDecimal.valueOf(1
                                        + text.chars()
                                                .filter(each -> each == separator.charAt(0))
                                                .count()))
                        == 0)
                .findFirst();
    }

    /** Whether a scalar depends on more than some attributes of the item. */
    public static boolean varies(Scalar scalar) {
        return scalar instanceof Scalar.Call call
                ? !call.function().isDeterministic()
                        || call.function() instanceof SubqueryFunction
                        || call.function() instanceof LookedUp.OfSubquery
                : !(scalar instanceof Scalar.Constant || scalar instanceof Scalar.Attribute);
    }

    /** The key of a table, and those of its indexes. */
    public static Stream<KeySchema> keys(TableDefinition table) {
        return Stream.concat(Stream.of(table.key()), table.indexes().stream().map(IndexDefinition::key));
    }

    /** The name of the attribute that a scalar is, or null. */
    public static @Nullable String nameOf(Scalar scalar) {
        return SourceName.strip(StoredValue.stripText(scalar)) instanceof Scalar.Attribute attribute
                        && attribute.path().isTopLevel()
                ? attribute.path().attribute()
                : null;
    }

    public static Set<String> attributes(Scalar scalar) {
        return AttributePaths.of(List.of(scalar)).attributes();
    }

    /** Whether a scalar cuts a fixed piece out of an attribute. */
    public static boolean isPiece(Scalar scalar) {
        return scalar instanceof Scalar.Call call
                && (call.function() == SPLIT_PART || call.function() == SUBSTRING)
                && nameOf(call.operands().get(0)) != null
                && call.operands().stream().skip(1).allMatch(Scalar::isConstant);
    }

    /** Replaces the outermost scalars for which a function has a replacement. */
    public static Scalar replace(Scalar scalar, Function<Scalar, @Nullable Scalar> replacements) {
        Scalar replaced = replacements.apply(scalar);
        if (replaced != null) {
            return replaced;
        }
        return scalar instanceof Scalar.Call call
                ? new Scalar.Call(
                        call.function(),
                        call.operands().stream()
                                .map(each -> replace(each, replacements))
                                .toList())
                : scalar;
    }

    /** The rule {@code key = value [WHEN condition] [RELY]}. */
    public static KeyEquation ofRule(KeyAttribute key, Scalar value, @Nullable Scalar condition, boolean isRelied) {
        return new KeyEquation(
                key,
                value,
                condition == null ? null : ScalarFunctions.NOT.of(ScalarFunctions.IS_TRUE.of(condition)),
                isRelied);
    }

    /** The conjuncts of the WHEN of a rule. */
    List<Scalar> conditions() {
        return unless instanceof Scalar.Call not && not.operands().get(0) instanceof Scalar.Call isTrue
                ? PredicateSimplifier.conjunctsOf(isTrue.operands().get(0))
                : List.of();
    }

    /** The attributes that decide on its value. */
    Set<String> inputs() {
        Set<String> inputs = new LinkedHashSet<>();
        Stream.concat(parts().stream(), Stream.ofNullable(unless)).forEach(part -> inputs.addAll(attributes(part)));
        return inputs;
    }

    public String name() {
        return key.name();
    }

    Scalar attribute() {
        return new Scalar.Attribute(Path.of(name()));
    }

    /** The texts that it joins, in their order. */
    List<Scalar> parts() {
        return parts(value).toList();
    }

    private static Stream<Scalar> parts(Scalar text) {
        Scalar bare = SourceName.strip(text);
        return bare instanceof Scalar.Call call && call.function() == ScalarFunctions.CONCATENATE
                ? call.operands().stream().flatMap(KeyEquation::parts)
                : Stream.of(bare);
    }
}
