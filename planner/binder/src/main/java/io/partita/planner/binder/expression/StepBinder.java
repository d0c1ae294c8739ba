package io.partita.planner.binder.expression;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.syntax.Arrows;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.FunctionCall;
import io.partita.parser.syntax.Expression.IndexStep;
import io.partita.parser.syntax.Expression.NameStep;
import io.partita.parser.syntax.Expression.PathExpression;
import io.partita.parser.syntax.Expression.PathStep;
import io.partita.parser.syntax.Expression.StringLiteral;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.scope.DocumentPlace;
import io.partita.planner.binder.scope.Scope;
import io.partita.planner.binder.syntax.PathSteps;
import io.partita.planner.catalog.names.UnsampledName.Use;
import io.partita.planner.values.dialect.DialectOperand;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Conversions;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.function.FunctionLibrary;
import io.partita.planner.values.implicit.ArrayOperator;
import io.partita.planner.values.implicit.JsonCoercion;
import io.partita.planner.values.implicit.ParsedText;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueJson;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Arrows and subscripts as PostgreSQL reads them. Paths into other values than JSON and SQL's arrays stay those of PartiQL. */
record StepBinder(ExpressionBinder expressions, @Nullable Scope scope) {
    /** Binds a path, steps or the cast that is part of an arrow. Returns null if the dialect makes no difference. */
    @Nullable
    Scalar bind(Expression written) {
        Scalar inText = written instanceof PathExpression path ? inJsonText(path) : null;
        if (inText != null) {
            return inText;
        } else if (written instanceof FunctionCall call
                && call.name().text().equals("SUBSCRIPT")
                && call.arguments().size() >= 2
                && call.arguments().size() <= 3) {
            return computed(call);
        } else if (!expressions.binding().has(Meaning.JSON_VALUES)) {
            return ofArray(written);
        } else if (written instanceof Expression.Cast cast) {
            return Arrows.isOfKey(cast)
                    ? expressions.bind(cast.operand())
                    : Arrows.isText(cast) ? text(expressions.bind(cast.operand())) : null;
        } else if (written instanceof Expression.StepInto into) {
            Scalar base = expressions.bind(into.base());
            boolean isComputed = into.base() instanceof Expression.Arithmetic
                    || into.base() instanceof StringLiteral
                    || into.base() instanceof Expression.NumberLiteral;
            AttributeType stored = expressions.types().of(base).stored();
            if (isComputed && (stored == AttributeType.S || stored == AttributeType.N)) {
                throw BindingRefusals.invalid(
                        "the value before this arrow is no JSON; write 'a' || (d ->> 'b') or '{}'::jsonb -> 'b'",
                        into.steps().get(0).position());
            }
            return steps(base, into.steps());
        }
        return expressions.orArray(written) instanceof PathExpression path ? path(path) : null;
    }

    /** Binds arrows after an attribute in which the sample shows JSON text; returns null for any other path. */
    private @Nullable Scalar inJsonText(PathExpression path) {
        List<PathStep> steps = path.steps();
        int names = (int) steps.stream()
                .takeWhile(step -> !Arrows.isArrow(step) || !Arrows.isWritten(step, path))
                .count();
        if (names == steps.size()
                || names > 1
                || scope == null
                || scope.hasOnlySqlTables()
                || !scope.knows(path.root())) {
            return null;
        }
        Scalar base = expressions.bind(new PathExpression(path.root(), steps.subList(0, names), path.position()));
        DocumentPlace place = DocumentPlace.of(base, scope);
        boolean isText = place.table() != null
                && !place.table().isSqlTable()
                && !isJson(base)
                && place.path().isTopLevel()
                && expressions
                        .binding()
                        .catalog()
                        .samples()
                        .forms(place.table())
                        .showsJsonText(place.path().attribute());
        if (!isText) {
            return null;
        }
        List<PathStep> arrows = steps.subList(names, steps.size());
        expressions
                .documents()
                .checkMembers(
                        base,
                        arrows.stream()
                                .takeWhile(NameStep.class::isInstance)
                                .map(step -> ((NameStep) step).name().text())
                                .toList(),
                        path.position(),
                        Use.READ);
        return PathSteps.stepInto(new Scalar.Call(ParsedText.JSON, List.of(base)), arrows);
    }

    /** In the dialect {@code sql}, only a subscript right after a column may be that of an array. */
    private @Nullable Scalar ofArray(Expression written) {
        if (scope == null
                || !(written instanceof PathExpression path)
                || path.steps().stream().limit(2).noneMatch(PathStep::isSubscript)
                || !(expressions.orArray(written) instanceof PathExpression)) {
            return null;
        }
        int names = path.steps().get(0).isSubscript() ? 0 : 1;
        if (!(path.steps().get(names) instanceof IndexStep)) {
            return null;
        }
        return afterArray(
                expressions.bind(new PathExpression(path.root(), path.steps().subList(0, names), path.position())),
                path.steps().subList(names, path.steps().size()));
    }

    /** Binds the steps after a value, or returns null unless they begin with a subscript that counts from 1. */
    @Nullable
    Scalar afterArray(Scalar base, List<PathStep> steps) {
        return steps.get(0).isSubscript() && isArray(base) ? steps(base, steps) : null;
    }

    private @Nullable Scalar path(PathExpression path) {
        List<PathStep> steps = path.steps();
        int names = (int) steps.stream()
                .takeWhile(step -> !isOperator(step) || !Arrows.isWritten(step, path))
                .count();
        boolean mayEnterSet = steps.stream().skip(names).anyMatch(StepBinder::isArrowToPlace);
        if (names == steps.size() || (names > 1 && !mayEnterSet)) {
            return null;
        }
        Scalar base = expressions.bind(new PathExpression(path.root(), steps.subList(0, names), path.position()));
        return mayEnterSet || isJson(base) || expressions.isSqlArray(base)
                ? steps(base, steps.subList(names, steps.size()))
                : null;
    }

    private static boolean isArrowToPlace(PathStep step) {
        return step instanceof IndexStep && Arrows.isArrow(step);
    }

    private static boolean isOperator(PathStep step) {
        return step.isSubscript() || Arrows.isArrow(step);
    }

    private Scalar steps(Scalar base, List<PathStep> steps) {
        if (steps.size() > ValueJson.MAX_DEPTH) {
            throw BindingRefusals.invalid(
                    "a path has at most " + ValueJson.MAX_DEPTH + " steps",
                    steps.get(0).position());
        }
        Scalar value = base;
        for (PathStep step : steps) {
            Scalar key = new Scalar.Constant(
                    step instanceof IndexStep index
                            ? AttributeValue.of(index.index())
                            : AttributeValue.of(((NameStep) step).name().text()));
            if (isOperator(step) && isJson(value)) {
                if (step instanceof NameStep member && !step.isSubscript()) {
                    expressions
                            .documents()
                            .checkMembers(value, List.of(member.name().text()), step.position(), Use.READ);
                }
                value = step.isSubscript() ? member(value, key) : call("JSONB_GET", List.of(value, key));
            } else if (step.isSubscript()
                    && isArray(value)
                    && (step instanceof IndexStep || expressions.documents().elementType(value) != SqlType.ANY)) {
                value = element(value, key);
            } else if (isArrowToPlace(step) && expressions.types().of(value) != SqlType.LIST) {
                value = PathSteps.stepInto(JsonCoercion.SHOWN.of(value), List.of(step));
            } else {
                value = scope == null ? PathSteps.stepInto(value, List.of(step)) : scope.stepInto(value, List.of(step));
            }
        }
        return value;
    }

    /** Unlike an arrow, a subscript takes text for the place in an array, and a number for a key. */
    private static Scalar member(Scalar json, Scalar subscript) {
        return call(
                "JSONB_GET_PATH",
                List.of(json, ScalarFunctions.LIST.of(Conversions.castOf(subscript, SqlType.STRING))));
    }

    private static Scalar text(Scalar member) {
        return (member instanceof Scalar.Call get && get.function().symbol().equals("JSONB_GET"))
                ? call("JSONB_GET_TEXT", get.operands())
                : Conversions.castOf(member, SqlType.STRING);
    }

    /** {@code a[i]} and {@code a[i:j]}. */
    private Scalar computed(FunctionCall call) {
        List<Scalar> operands = expressions.bindAll(call.arguments());
        expressions.documents().checkPath(call.name().text(), call.arguments(), operands);
        if (operands.size() == 2
                && isJson(operands.get(0))
                && expressions.binding().has(Meaning.JSON_VALUES)) {
            return expressions.documents().result(member(operands.get(0), operands.get(1)));
        } else if (!isArray(operands.get(0))) {
            if (operands.size() == 2) {
                return step(operands);
            }
            throw new QueryException(
                    QueryErrorCode.SYNTAX,
                    "only an array of a SQL table or of the dialect postgresql has slices; use ARRAY_SLICE, which counts from 1",
                    call.name().position());
        }
        return operands.size() == 2 ? element(operands.get(0), operands.get(1)) : call("ARRAY_SLICE", operands);
    }

    /** PartiQL's subscript: a name within a map, or a place from 0. */
    private Scalar step(List<Scalar> operands) {
        expressions.warnOfComputedSubscript(operands.get(0));
        return new Scalar.Call(ScalarFunctions.STEP, operands);
    }

    /** The further subscripts of an array of several dimensions have the type of the first. */
    private Scalar element(Scalar array, Scalar place) {
        SqlType type = isElement(array)
                ? expressions.types().of(array)
                : expressions.documents().elementType(array);
        Scalar element = ArrayOperator.ELEMENT.of(
                inner(array),
                DocumentOperands.name(type),
                expressions.ofCatalog().place(array, place));
        return type == SqlType.ANY || type == SqlType.JSON ? element : DialectOperand.ELEMENT.of(element);
    }

    /** An element of which a further subscript is taken may be an array. */
    private static Scalar inner(Scalar value) {
        return value instanceof Scalar.Call call && call.function() == DialectOperand.ELEMENT
                ? call.operands().get(0)
                : value;
    }

    private static boolean isElement(Scalar value) {
        return inner(value) instanceof Scalar.Call call && call.function() == ArrayOperator.ELEMENT;
    }

    private boolean isJson(Scalar value) {
        return expressions.types().of(value) == SqlType.JSON;
    }

    private boolean isArray(Scalar value) {
        return isElement(value) || expressions.countsFromOne(value);
    }

    private static Scalar call(String name, List<Scalar> operands) {
        return new Scalar.Call(FunctionLibrary.get(name).operator(), operands);
    }
}
