package io.partita.planner.catalog.entity;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.dialect.TypedInput;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.LookedUp;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.ScalarText;
import io.partita.planner.values.expression.SourceName;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.expression.UntypedText;
import io.partita.planner.values.form.StoredTime;
import io.partita.planner.values.form.StoredTime.Role;
import io.partita.planner.values.function.FunctionLibrary;
import io.partita.planner.values.implicit.TypedColumn;
import io.partita.planner.values.predicate.KeyTerm;
import io.partita.planner.values.predicate.LikeText;
import io.partita.planner.values.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Says conditions and orders on typed columns of the stored values, as far as these have their types and forms. Keys are matched with the result. */
public final class StoredConditions {
    private static final ScalarFunction LEFT = FunctionLibrary.get("LEFT").operator();
    private static final int UP_TO_SECONDS = "2020-01-01T00:00:00".length();

    private StoredConditions() {}

    /** What follows from a conjunct that reads typed columns. The conjunct itself still tests each item. */
    static List<Scalar> of(Scalar conjunct, Function<Scalar, TimeSearch> searches) {
        if (conjunct instanceof Scalar.Call test
                && test.operands().size() > 1
                && timeIn(test.operands().get(0)) != null) {
            return ofTime(test, timeIn(test.operands().get(0)), searches);
        }
        if (conjunct instanceof Scalar.Call test
                && (test.function() == ScalarFunctions.LIKE || test.function() == ScalarFunctions.BEGINS_WITH)
                && TypedColumn.is(SourceName.strip(test.operands().get(0)))
                && !TypedColumn.of(SourceName.strip(test.operands().get(0)))
                        .forms()
                        .isEmpty()) {
            Scalar typed = SourceName.strip(test.operands().get(0));
            return searches.apply(typed) == TimeSearch.BY_FORMS ? ofBeginning(test, typed) : List.of();
        }
        Scalar stored = asStored(conjunct);
        return stored.has(TypedColumn::is) ? List.of() : List.of(stored);
    }

    /** A scalar with the stored values in the place of the typed columns that show them unchanged. */
    public static Scalar asStored(Scalar scalar) {
        return KeyEquation.replace(scalar, part -> {
            if (part instanceof Scalar.Call call && call.function() == ScalarFunctions.IS_NULL) {
                return TypedColumn.is(call.operands().get(0))
                        ? ScalarFunctions.IS_NULL.of(
                                TypedColumn.strip(call.operands().get(0)))
                        : null;
            }
            // A stored time is compared as one only by its form.
            return timeIn(part) != null ? part : isUnchanged(TypedColumn.of(part)) ? TypedColumn.strip(part) : null;
        });
    }

    private static boolean isUnchanged(@Nullable TypedColumn column) {
        return column != null
                && column.reachesKeys()
                && column.forms().stream().allMatch(form -> form.equals(column.tryConvert(form, Arguments.planning())));
    }

    /** The typed column that a scalar compares or sorts as a time, or null. */
    private static @Nullable Scalar timeIn(Scalar compared) {
        if (!(compared instanceof Scalar.Call order) || order.function() != ScalarFunctions.TIME_ORDER) {
            return null;
        }
        Scalar column = uncast(order.operands().get(0));
        return TypedColumn.is(column) && TypedColumn.of(column).resultType().isTemporal() ? column : null;
    }

    /** Leaves out what changes no value of a typed column, such as a cast to its own type. */
    private static Scalar uncast(Scalar scalar) {
        if (!(scalar instanceof Scalar.Call call) || call.operands().isEmpty() || TypedColumn.is(call)) {
            return scalar;
        }
        Scalar inner = uncast(call.operands().get(0));
        TypedColumn column = TypedColumn.of(inner);
        boolean isToOwnType = column != null
                && call.operands().size() == 2
                && (call.function() == ScalarFunctions.CAST
                        || call.function() == ScalarFunctions.TIME_FORM
                        || (call.function() instanceof TypedInput
                                && column.forms().stream().map(ScalarText::of).noneMatch(TypedInput::isRounded)))
                && Stream.of(
                                column.resultType(),
                                column.resultType() == SqlType.LOCAL_TIMESTAMP
                                        ? SqlType.TIMESTAMP
                                        : column.resultType())
                        .anyMatch(type -> type.name()
                                .equals(InputTerms.literal(call.operands().get(1))));
        return isToOwnType || call.function() instanceof SourceName ? inner : scalar;
    }

    private static List<Scalar> ofTime(Scalar.Call test, Scalar typed, Function<Scalar, TimeSearch> searches) {
        TypedColumn column = TypedColumn.of(typed);
        Scalar stored = TypedColumn.strip(typed);
        List<Scalar> times = test.operands().subList(1, test.operands().size());
        if (!column.reachesKeys()
                || !(test.function() instanceof ScalarFunctions comparison)
                || !times.stream().allMatch(Scalar::isConstant)
                || LookedUp.isIn(test)) {
            return List.of();
        }
        TimeSearch search = searches.apply(typed);
        if (search == TimeSearch.NOT_AT_ALL) {
            return List.of();
        }
        List<AttributeValue> forms = search == TimeSearch.BY_FORMS ? column.forms() : StoredTime.ANY_OFFSET;
        Function<Role, Scalar> bound = role -> (role == Role.FROM || role == Role.AFTER
                        ? ScalarFunctions.GREATER_OR_EQUAL
                        : ScalarFunctions.LESS_OR_EQUAL)
                .of(
                        stored,
                        new StoredTime(forms, role, false).of(times.get(role == Role.UNTIL ? times.size() - 1 : 0)));
        return switch (comparison) {
            case GREATER -> List.of(bound.apply(Role.AFTER));
            case GREATER_OR_EQUAL -> List.of(bound.apply(Role.FROM));
            case LESS -> List.of(bound.apply(Role.BEFORE));
            case LESS_OR_EQUAL -> List.of(bound.apply(Role.UNTIL));
            case BETWEEN -> List.of(bound.apply(Role.FROM), bound.apply(Role.UNTIL));
            case EQUAL, IN ->
                search == TimeSearch.BY_FORMS
                        ? equalTo(stored, forms, times)
                        : times.size() == 1 && !Spread.isSpread(times.get(0))
                                ? List.of(bound.apply(Role.FROM), bound.apply(Role.UNTIL))
                                : List.of();
            default -> List.of();
        };
    }

    /** Up to its seconds, a time in UTC or without a zone is shown as it is stored, if that is with a T. */
    private static List<Scalar> ofBeginning(Scalar.Call test, Scalar typed) {
        TypedColumn column = TypedColumn.of(typed);
        List<Scalar> pattern = test.operands().subList(1, test.operands().size());
        Scalar beginning = test.function() == ScalarFunctions.LIKE
                ? Optional.ofNullable(LikeText.prefixTerm("", pattern))
                        .map(KeyTerm.Prefix::prefix)
                        .orElse(null)
                : pattern.get(0);
        boolean isShownAsStored = column.reachesKeys()
                && column.forms().stream()
                        .allMatch(form -> form instanceof AttributeValue.StringValue text
                                && column.tryConvert(form, Arguments.planning())
                                        instanceof AttributeValue.StringValue shown
                                && !text.value().endsWith("]")
                                && shown.value()
                                        .regionMatches(
                                                0,
                                                text.value(),
                                                0,
                                                Math.min(
                                                        UP_TO_SECONDS,
                                                        text.value().length())));
        return beginning != null && beginning.isConstant() && isShownAsStored
                ? List.of(ScalarFunctions.BEGINS_WITH.of(
                        TypedColumn.strip(typed),
                        new Scalar.Call(
                                LEFT, List.of(beginning, new Scalar.Constant(AttributeValue.of(UP_TO_SECONDS))))))
                : List.of();
    }

    private static List<Scalar> equalTo(Scalar stored, List<AttributeValue> forms, List<Scalar> times) {
        boolean spreads = times.stream().anyMatch(Spread::isSpread);
        if (spreads && forms.size() > 1) {
            return List.of();
        }
        List<Scalar> operands = new ArrayList<>(List.of(stored));
        times.forEach(time ->
                forms.forEach(form -> operands.add(new StoredTime(List.of(form), Role.EXACT, false).of(time))));
        return List.of(new Scalar.Call(
                operands.size() == 2 && !spreads ? ScalarFunctions.EQUAL : ScalarFunctions.IN, operands));
    }

    /** The stored value in whose order a typed column is, or else the term itself. */
    public static Scalar order(Scalar term) {
        Scalar time = timeIn(term);
        Scalar typed = time == null ? SourceName.strip(term) : time;
        TypedColumn column = TypedColumn.of(typed);
        if (column == null) {
            return term.has(part -> TypedColumn.is(part)
                            && !TypedColumn.of(part).forms().isEmpty())
                    ? term
                    : asStored(term);
        }
        return column.reachesKeys() && (time == null ? column.forms().isEmpty() : StoredTime.keepOrder(column.forms()))
                ? TypedColumn.strip(typed)
                : term;
    }

    /** What the type of a column says about its stored values, as the checks that a view could state. */
    static Stream<Scalar> checks(Scalar typed) {
        TypedColumn column = TypedColumn.of(typed);
        Scalar stored = TypedColumn.strip(typed);
        if (column.reachesKeys() && StoredTime.keepOrder(column.forms())) {
            AttributeValue form = column.forms().get(0);
            String text = form instanceof AttributeValue.NumberValue number
                    ? number.text()
                    : ((AttributeValue.StringValue) form).value();
            return Stream.of(
                    ScalarFunctions.LIKE.of(stored, new Scalar.Constant(AttributeValue.of("_".repeat(text.length())))));
        }
        return column.reachesKeys() && column.resultType() == SqlType.STRING
                ? Stream.of(ScalarFunctions.HAS_TYPE.of(
                        stored, new Scalar.Constant(AttributeValue.of(AttributeType.S.name()))))
                : Stream.empty();
    }

    /** Whether a search for a value finds a key that is made of its stored value. */
    static boolean isFound(TypedColumn column, AttributeValue stored, AttributeValue converted) {
        return !column.reachesKeys()
                || (column.forms().isEmpty() ? stored.equals(converted) : StoredTime.isIn(column.forms(), stored));
    }

    /** A condition that the store can test, and that every item meets whose text column equals some constants; or none. */
    public static Stream<Scalar> filter(Scalar conjunct) {
        if (!(conjunct instanceof Scalar.Call test)
                || (test.function() != ScalarFunctions.EQUAL && test.function() != ScalarFunctions.IN)) {
            return Stream.empty();
        }
        TypedColumn column = TypedColumn.of(test.operands().get(0));
        Scalar stored = TypedColumn.strip(test.operands().get(0));
        List<Scalar> values = test.operands().subList(1, test.operands().size());
        return column != null
                        && column.reachesKeys()
                        && column.keepsText()
                        && stored instanceof Scalar.Attribute
                        && !LookedUp.isIn(test)
                        && values.stream().allMatch(value -> value.isConstant() && !Spread.isSpread(value))
                ? Stream.of(new Scalar.Call(
                        test.function(),
                        Stream.concat(Stream.of(stored), values.stream().map(UntypedText::of))
                                .toList()))
                : Stream.empty();
    }
}
