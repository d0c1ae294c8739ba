package io.partita.planner.catalog.entity;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.validation.KeyValidation;
import io.partita.planner.values.expression.MadeBound;
import io.partita.planner.values.expression.MadeKey;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.SourceName;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.expression.StoredValue;
import io.partita.planner.values.expression.UntypedText;
import io.partita.planner.values.form.StoredTime;
import io.partita.planner.values.function.FunctionLibrary;
import io.partita.planner.values.implicit.HiddenMembers;
import io.partita.planner.values.predicate.KeyTerm;
import io.partita.planner.values.predicate.KnownValues;
import io.partita.planner.values.predicate.Presence;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * An equation with the values that a read gives to its inputs. The conditions that follow for the key only narrow the read: the
 * equation and the conditions on the inputs still test each item, so no answer changes.
 */
public final class SolvedKey {
    private static final Set<Object> OTHER_CASE = Set.of(
            FunctionLibrary.get("LOWER").operator(),
            FunctionLibrary.get("UPPER").operator());

    /** Lists of values multiply. An argument that spreads counts as so many, and so stands alone. */
    private static final int MOST_KEYS = 3_000;

    private final KeyEquation equation;
    private final InputTerms terms;

    /** The leading parts whose inputs all have values, with columns in the place of those. */
    private final List<Scalar> solved = new ArrayList<>();

    private final List<List<Scalar>> values = new ArrayList<>();
    private final List<Scalar> open;

    private SolvedKey(KeyEquation equation, InputTerms terms) {
        this.equation = equation;
        this.terms = terms;
        List<Scalar> parts = equation.parts();
        for (Scalar part : parts) {
            if (!solve(part)) {
                break;
            }
        }
        this.open = parts.subList(solved.size(), parts.size());
    }

    /** The equations among the conjuncts of a read of a document table. */
    public static List<SolvedKey> among(List<Scalar> conjuncts, TableDefinition table, KnownValues known) {
        InputTerms terms = new InputTerms(conjuncts, table, known);
        List<KeyEquation> stated = KeyEquation.among(conjuncts, table).stream()
                .filter(each -> each.unless() == null && !each.value().isConstant())
                .toList();
        return Stream.concat(
                        stated.stream(),
                        KeyEquation.ofSplitKeys(conjuncts, table)
                                .filter(each -> stated.stream()
                                        .noneMatch(other -> other.key().equals(each.key()))))
                .map(each -> new SolvedKey(each, terms))
                .toList();
    }

    /** The equations of sparse keys whose alternative the conjuncts exclude, as further conjuncts. */
    public static List<Scalar> implied(List<Scalar> conjuncts, TableDefinition table) {
        return KeyEquation.among(HiddenMembers.opened(conjuncts), table).stream()
                .filter(each -> each.unless() != null
                        && KeyEquation.attributes(each.unless()).stream()
                                .anyMatch(input ->
                                        Presence.isAbsence(each.unless(), input) && hasValue(conjuncts, input)))
                .<Scalar>map(each -> ScalarFunctions.EQUAL.of(each.attribute(), each.value()))
                .toList();
    }

    /** An attribute that is merely present may be NULL. */
    static boolean hasValue(List<Scalar> conjuncts, String input) {
        Scalar notNull = ScalarFunctions.NOT.of(ScalarFunctions.IS_NULL.of(new Scalar.Attribute(Path.of(input))));
        return conjuncts.contains(notNull)
                || conjuncts.stream()
                        .map(KeyTerm::of)
                        .anyMatch(term -> term != null && term.attribute().equals(input));
    }

    private boolean solve(Scalar part) {
        int before = values.size();
        Scalar replaced = KeyEquation.replace(part, input -> {
            List<Scalar> equal = input.isConstant() ? List.of() : terms.values(input);
            if (equal.isEmpty()) {
                return null;
            }
            values.add(equal);
            return new Scalar.Column(values.size() - 1);
        });
        double keys = values.stream()
                .mapToDouble(each -> each.stream().anyMatch(Spread::isSpread) ? MOST_KEYS : each.size())
                .reduce(1, (a, b) -> a * b);
        if (keys > MOST_KEYS || replaced.has(Scalar.Attribute.class::isInstance)) {
            values.subList(before, values.size()).clear();
            return false;
        }
        return solved.add(replaced);
    }

    private boolean isOne() {
        return values.stream()
                .allMatch(each ->
                        each.size() == 1 && !Spread.isSpread(each.get(0)) && !UntypedText.isMarked(each.get(0)));
    }

    /** The conditions on the key that every qualifying item meets. */
    public List<Scalar> conditions() {
        Scalar key = equation.attribute();
        TableDefinition table = terms.table();
        boolean isPartition =
                KeyEquation.keys(table).anyMatch(each -> each.partitions().contains(equation.key()));
        if (open.isEmpty() && isOne()) {
            return List.of(ScalarFunctions.EQUAL.of(key, made(solved, values, MadeKey.Result.LEAST)));
        } else if (open.isEmpty() && (isPartition || table.key().contains(equation.name()))) {
            return List.of(ScalarFunctions.IN.of(key, made(solved, values, MadeKey.Result.ALL)));
        } else if (!isSortKey()) {
            return List.of();
        }
        return equation.key().type() == AttributeType.S ? range(key) : copiedBounds(key);
    }

    private boolean isSortKey() {
        return KeyEquation.keys(terms.table()).anyMatch(each -> each.sorts().contains(equation.key()));
    }

    /** A number or a binary is a key as it is. */
    private List<Scalar> copiedBounds(Scalar key) {
        List<Scalar> bounds = new ArrayList<>();
        for (boolean isLower : open.size() == 1 ? List.of(true, false) : List.<Boolean>of()) {
            terms.bound(open.get(0), isLower)
                    .ifPresent(value ->
                            bounds.add((isLower ? ScalarFunctions.GREATER_OR_EQUAL : ScalarFunctions.LESS_OR_EQUAL)
                                    .of(
                                            key,
                                            made(
                                                    List.of(new Scalar.Column(0)),
                                                    List.of(List.of(value)),
                                                    isLower ? MadeKey.Result.LEAST : MadeKey.Result.GREATEST))));
        }
        return bounds;
    }

    private List<Scalar> range(Scalar key) {
        Scalar beginnings = made(solved, values, MadeKey.Result.ALL);
        if (!open.isEmpty()) {
            Scalar part = open.get(0);
            Scalar cased = part instanceof Scalar.Call call && OTHER_CASE.contains(call.function())
                    ? SourceName.strip(StoredValue.stripText(call.operands().get(0)))
                    : part;
            String following = open.size() == 1
                    ? ""
                    : Optional.ofNullable(InputTerms.literal(open.get(1)))
                            .filter(text -> !text.isEmpty())
                            .orElse(null);
            for (Scalar input : List.of(part, cased)) {
                Optional<Scalar> beginning = terms.beginning(input);
                Optional<Scalar> low =
                        beginning.or(() -> terms.bound(input, true).map(StoredTime::inText));
                Optional<Scalar> high =
                        beginning.or(() -> terms.bound(input, false).map(StoredTime::inText));
                if (low.isPresent() || high.isPresent()) {
                    MadeBound.Layout layout = new MadeBound.Layout(
                            following,
                            input.equals(part) ? null : ((Scalar.Call) part).function(),
                            beginning.isPresent());
                    return List.of(layout.between(key, beginnings, low, high));
                }
            }
        }
        if (solved.isEmpty()) {
            return List.of();
        }
        return List.of(
                isOne()
                        ? ScalarFunctions.BEGINS_WITH.of(key, made(solved, values, MadeKey.Result.LEAST))
                        : MadeBound.Layout.UNKNOWN.between(key, beginnings, Optional.empty(), Optional.empty()));
    }

    private Scalar made(List<Scalar> parts, List<List<Scalar>> inputs, MadeKey.Result result) {
        Scalar template = parts.size() == 1 && equation.parts().size() == 1
                ? parts.get(0)
                : parts.stream().reduce(new Scalar.Constant(AttributeValue.of("")), ScalarFunctions.CONCATENATE::of);
        int maxBytes = isSortKey() ? KeyValidation.MAX_SORT_KEY_BYTES : KeyValidation.MAX_PARTITION_KEY_BYTES;
        return new Scalar.Call(
                new MadeKey(
                        template,
                        inputs.stream().map(List::size).toList(),
                        equation.key().type(),
                        maxBytes,
                        result),
                inputs.stream().flatMap(List::stream).toList());
    }

    /** Whether the qualifying items are in the order of a value when they are in that of a key. */
    public boolean orders(KeyAttribute key, Scalar value) {
        Scalar input = SourceName.strip(StoredConditions.order(value));
        if (!key.equals(equation.key())
                || open.isEmpty()
                || !isOne()
                || !open.get(0).equals(input)) {
            return false;
        }
        return equation.parts().size() == 1 || (open.size() == 1 ? terms.isText(input) : terms.hasOneLength(input));
    }
}
