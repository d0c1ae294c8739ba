package io.partita.planner.binder.expression;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.Between;
import io.partita.parser.syntax.Expression.Comparison;
import io.partita.parser.syntax.Expression.ComparisonOperator;
import io.partita.parser.syntax.Expression.InList;
import io.partita.parser.syntax.Expression.Is;
import io.partita.parser.syntax.Expression.Like;
import io.partita.parser.syntax.Expression.StringLiteral;
import io.partita.parser.syntax.TypeName;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.scope.DocumentPlace;
import io.partita.planner.binder.scope.KeyType;
import io.partita.planner.binder.syntax.ComparisonFunctions;
import io.partita.planner.binder.syntax.RowPredicates;
import io.partita.planner.binder.type.TypeBoundsBinder;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Coercion;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.TypedText;
import io.partita.planner.values.implicit.ArrayOperator;
import io.partita.planner.values.implicit.DialectFunction;
import io.partita.planner.values.predicate.PredicateKinds;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.OperandTypes;
import io.partita.planner.values.type.PostgresqlType;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.TypeNames;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Predicates, which are true, false or unknown. */
final class PredicateBinder {

    private final Binding binding;
    private final ExpressionBinder expressions;

    PredicateBinder(Binding binding, ExpressionBinder expressions) {
        this.binding = binding;
        this.expressions = expressions;
    }

    /** Whether the expression is one of those that are bound here. */
    boolean binds(Expression expression) {
        return expression instanceof Expression.And
                || expression instanceof Expression.Or
                || expression instanceof Expression.Not
                || expression instanceof Comparison
                || expression instanceof Between
                || expression instanceof InList
                || expression instanceof Expression.InCollection
                || expression instanceof Expression.InQuery
                || expression instanceof Like
                || expression instanceof Is
                || expression instanceof Expression.DistinctFrom
                || expression instanceof Expression.Exists
                || expression instanceof Expression.Quantified;
    }

    Scalar bind(Expression expression) {
        Expression ofValues = RowPredicates.ofValues(expression);
        if (ofValues != null) {
            return bind(ofValues);
        } else if (expression instanceof Expression.And and) {
            return new Scalar.Call(
                    ScalarFunctions.AND,
                    and.operands().stream().map(expressions::condition).toList());
        } else if (expression instanceof Expression.Or or) {
            return new Scalar.Call(
                    ScalarFunctions.OR,
                    or.operands().stream().map(expressions::condition).toList());
        } else if (expression instanceof Expression.Not not) {
            return not(expressions.condition(not.operand()));
        } else if (expression instanceof Comparison comparison) {
            return comparison(comparison);
        } else if (expression instanceof Between between) {
            return negated(between.negated(), between(between));
        } else if (expression instanceof InList in) {
            return negated(in.negated(), in(in));
        } else if (expression instanceof Expression.InCollection in) {
            return negated(in.negated(), in(in));
        } else if (expression instanceof Like like) {
            return negated(like.negated(), like(like));
        } else if (expression instanceof Is is) {
            return negated(is.negated(), is(is));
        } else if (expression instanceof Expression.DistinctFrom distinct) {
            return distinct(distinct);
        }
        return expressions.subquery(expression);
    }

    private Scalar negated(boolean negated, Scalar predicate) {
        return negated ? not(predicate) : predicate;
    }

    private Scalar not(Scalar predicate) {
        return ScalarFunctions.NOT.of(predicate);
    }

    // ---- comparisons ----

    private Scalar comparison(Comparison comparison) {

        boolean constant = isLiteral(comparison.left()) && isLiteral(comparison.right());
        // What is in quotes takes the type of the other side, which is bound first.
        if (comparison.left() instanceof StringLiteral) {
            Scalar right = operand(comparison.right(), constant);
            Expression written = expressions.quoted(comparison.left(), right);
            return comparison(comparison, written, operand(written, constant), comparison.right(), right);
        }
        Scalar left = operand(comparison.left(), constant);
        Expression written = expressions.quoted(comparison.right(), left);
        return comparison(comparison, comparison.left(), left, written, operand(written, constant));
    }

    private Scalar comparison(
            Comparison comparison, Expression writtenLeft, Scalar left, Expression writtenRight, Scalar right) {
        expressions.parameters().expect(writtenLeft, right);
        expressions.parameters().expect(writtenRight, left);
        checkKey(left, writtenRight, right);
        checkKey(right, writtenLeft, left);
        ScalarFunctions function = ComparisonFunctions.of(comparison.operator());
        if (isOrdering(comparison.operator())) {
            checkOrdered(comparison.operator().symbol(), writtenLeft, left);
            checkOrdered(comparison.operator().symbol(), writtenRight, right);
            return new Scalar.Call(
                    function, expressions.compared().inOrder(List.of(writtenLeft, writtenRight), List.of(left, right)));
        }
        return equality(function, List.of(writtenLeft, writtenRight), List.of(left, right));
    }

    private Scalar equality(ScalarFunctions function, List<Expression> written, List<Scalar> operands) {
        return new UnroundedValues(expressions).test(function, written, operands);
    }

    private Scalar operand(Expression expression, boolean constant) {
        return constant ? expressions.bind(expression) : expressions.bindValue(expression);
    }

    private static boolean isLiteral(Expression expression) {
        return !(expression instanceof Expression.PathExpression)
                && !(expression instanceof Expression.FunctionCall)
                && !(expression instanceof Expression.StepInto);
    }

    private static boolean isOrdering(ComparisonOperator operator) {
        return operator != ComparisonOperator.EQUAL && operator != ComparisonOperator.NOT_EQUAL;
    }

    private void checkKey(Scalar key, Expression expression, Scalar value) {
        KeyType type = expressions.keyType(key);
        if (type != null) {
            if (type.type() == AttributeType.N
                    && value.isConstant()
                    && expressions.comparison().isTime(value)) {
                throw BindingRefusals.at(
                        Coercion.timeForNumber("key attribute " + type.attribute()), expression.position());
            }
            AttributeType known = binding.literals().type(value);
            boolean isComputed = known == null && value.isConstant();
            type.check(isComputed ? ScalarTypes.certain(value).stored() : known, expression.position());
        }
    }

    private void checkOrdered(String operator, Expression expression, Scalar value) {
        AttributeType type = binding.literals().type(value);
        boolean hasOrderInSql = type == AttributeType.NULL || type == AttributeType.BOOL;
        if (type == null
                || type.isOrdered()
                || hasOrderInSql
                || expressions.orderedDocuments().applies(value)) {
            return;
        }
        AttributeValue known = binding.literals().value(value);
        if (known != null) {
            throw BindingRefusals.at(OperandTypes.refused(operator, known), expression.position());
        }
    }

    // ---- BETWEEN, IN, LIKE ----

    private Scalar between(Between written) {
        boolean constant = isLiteral(written.operand());
        Scalar operand = operand(written.operand(), constant);
        Between between = new Between(
                written.operand(),
                expressions.quoted(written.low(), operand),
                expressions.quoted(written.high(), operand),
                written.symmetric(),
                written.negated(),
                written.position());
        Scalar low = operand(between.low(), constant);
        Scalar high = operand(between.high(), constant);
        for (BoundOperand bound :
                List.of(new BoundOperand(between.low(), low), new BoundOperand(between.high(), high))) {
            expressions.parameters().expect(bound.expression(), operand);
            checkKey(operand, bound.expression(), bound.scalar());
            checkOrdered("BETWEEN", bound.expression(), bound.scalar());
        }
        List<Scalar> operands = List.of(operand, low, high);
        return between.symmetric()
                ? expressions.cases().drawnOnce(operands, drawn -> between(between, drawn))
                : between(between, operands);
    }

    private Scalar between(Between between, List<Scalar> operands) {
        List<Scalar> compared =
                expressions.compared().inOrder(List.of(between.operand(), between.low(), between.high()), operands);
        Scalar ordered = new Scalar.Call(ScalarFunctions.BETWEEN, compared);
        if (!between.symmetric()) {
            return ordered;
        }
        Scalar reversed =
                new Scalar.Call(ScalarFunctions.BETWEEN, List.of(compared.get(0), compared.get(2), compared.get(1)));
        return new Scalar.Call(ScalarFunctions.OR, List.of(ordered, reversed));
    }

    private record BoundOperand(Expression expression, Scalar scalar) {}

    private Scalar in(InList in) {
        if (in.candidates().isEmpty()) {
            return new Scalar.Constant(AttributeValue.of(false));
        }
        if (in.candidates().size() == 1
                && in.candidates().get(0) instanceof Expression.PathExpression path
                && (in.operand() instanceof Expression.StringLiteral
                        || in.operand() instanceof Expression.NumberLiteral
                        || in.operand() instanceof Expression.Parameter)
                && holdsCollections(path)) {
            return in(new Expression.InCollection(in.operand(), path, in.negated(), in.position()));
        }
        boolean constant = isLiteral(in.operand());
        Scalar operand = operand(in.operand(), constant);
        List<Scalar> operands = new ArrayList<>(in.candidates().size() + 1);
        operands.add(operand);
        List<Expression> written = new ArrayList<>();
        written.add(in.operand());
        for (Expression each : in.candidates()) {
            Expression candidate = expressions.quoted(each, operand);
            written.add(candidate);
            boolean spreads = in.candidates().size() == 1;
            Scalar value = candidate instanceof Expression.Parameter parameter
                    ? binding.parameters().bind(parameter, spreads)
                    : operand(candidate, constant);
            expressions.parameters().expect(candidate, operand);
            checkKey(operand, candidate, value);
            operands.add(value);
        }
        if (operands.size() > 2
                && binding.has(Meaning.POSTGRESQL_TEXT)
                && !operand.isVolatile()
                && operands.stream()
                        .skip(1)
                        .anyMatch(each ->
                                !each.isConstant() && expressions.spelling().typedText(each) == TypedText.CHAR)) {
            // Trailing blanks count beside some of the candidates only.
            return new Scalar.Call(
                    ScalarFunctions.OR,
                    IntStream.range(1, operands.size())
                            .mapToObj(place -> equality(
                                    ScalarFunctions.EQUAL,
                                    List.of(written.get(0), written.get(place)),
                                    List.of(operand, operands.get(place))))
                            .toList());
        }
        return equality(ScalarFunctions.IN, written, operands);
    }

    /** Whether the sample of a document table shows lists or sets at a path, so that {@code x IN (tags)} means their elements. */
    private boolean holdsCollections(Expression.PathExpression path) {
        DocumentPlace place = expressions.place(expressions.bind(path));
        return place.table() != null
                && !place.table().isSqlTable()
                && !place.knownShape(binding).after(new Path.Index(0)).types().isEmpty();
    }

    /** Binds {@code x IN ?} and {@code x IN tags}, which look among the elements of a list or a set. */
    private Scalar in(Expression.InCollection in) {
        // A cast to an array type converts no element. As candidates, they are compared by the type of the operand.
        Expression uncast = in.collection() instanceof Expression.Cast cast
                        && TypeNames.ofCast(cast.type().name()) == SqlType.LIST
                        && cast.type().element().map(CatalogOperands::form).isEmpty()
                        && cast.type()
                                .element()
                                .filter(element ->
                                        isReal(element) || expressions.casts().hasOwnRules(element))
                                .isEmpty()
                ? cast.operand()
                : in.collection();
        if (expressions.orArray(uncast) instanceof Expression.ListLiteral list) {
            return in(new InList(in.operand(), list.elements(), in.negated(), in.position()));
        }
        List<Expression> listed = DocumentOperands.elements(uncast);
        if (listed != null) {
            return in(new InList(in.operand(), listed, in.negated(), in.position()));
        }
        Scalar operand = operand(in.operand(), false);
        Scalar elements = in.collection() instanceof Expression.Parameter parameter
                ? elements(binding.parameters().bind(parameter, true))
                : elements(in.collection());
        expressions.parameters().expect(in.collection(), operand);
        SqlType element = expressions
                .types()
                .forms()
                .of(Coercion.ELEMENTS.strip(elements))
                .element();
        if (element != null && element != SqlType.ANY && element != SqlType.STRING) {
            binding.parameters().suggest(operand, PostgresqlType.shortName(element, ""));
        }
        return equality(ScalarFunctions.IN, List.of(in.operand(), in.collection()), List.of(operand, elements));
    }

    /** The elements of a typed array of REALs are rounded, so their cast has to stay. */
    private boolean isReal(TypeName element) {
        return binding.has(Meaning.TYPED_ARRAYS)
                && TypeNames.ofCast(element.name()) == SqlType.DOUBLE
                && !TypeBoundsBinder.bounds(element, SqlType.DOUBLE).isEmpty();
    }

    /** A program for PostgreSQL may bind the text of an array. */
    private Scalar elements(Scalar.Argument spread) {
        return binding.has(Meaning.TYPED_ARRAYS)
                ? Coercion.ELEMENTS.of(ArrayOperator.READ.of(
                        new Scalar.Argument(spread.slot(), false), DocumentOperands.name(SqlType.STRING)))
                : spread;
    }

    private Scalar elements(Expression written) {
        Scalar collection = expressions.bind(written);
        SqlType type = expressions.types().of(collection);
        if (type.stored() != null && OperandTypes.isOrdered(type.stored())) {
            throw new QueryException(
                    QueryErrorCode.TYPE_MISMATCH,
                    "IN and ANY take a list or a set, not a value of type " + type.sqlName()
                            + "; compare with = or CONTAINS",
                    written.position());
        }
        return Coercion.ELEMENTS.of(expressions.documents().flat(collection));
    }

    private Scalar like(Like like) {
        List<Scalar> operands = new ArrayList<>();
        Scalar tested = expressions.bind(like.operand());
        if (binding.has(Meaning.POSTGRESQL_TEXT) && expressions.types().of(tested) == SqlType.BINARY) {
            Stream.of(tested, expressions.bind(like.pattern()))
                    .forEach(bytes -> operands.add(new Scalar.Call(DialectFunction.BYTES_AS_TEXT, List.of(bytes))));
        } else {
            operands.add(expressions.coercion().text(like.operand(), tested));
            operands.add(expressions.coercion().text(like.pattern(), expressions.bind(like.pattern())));
        }
        binding.parameters().expect(like.pattern(), SqlType.STRING, null);
        boolean ignoresCase = like.ignoringCase() || expressions.ignoresCase(operands.get(0));
        like.escape()
                .map(expressions::bind)
                .or(() -> expressions.dialect().escape(operands.get(1)))
                .ifPresent(escape -> {
                    operands.set(1, expressions.dialect().pattern(operands.get(1), escape));
                    operands.add(escape);
                });
        operands.set(0, expressions.stored().searched(expressions.dialect().matched(operands.get(0), operands.get(1))));
        return new Scalar.Call(ignoresCase ? ScalarFunctions.ILIKE : ScalarFunctions.LIKE, operands);
    }

    // ---- IS ----

    private Scalar is(Is is) {
        boolean testsTruth = is.test() == Expression.IsState.TRUE || is.test() == Expression.IsState.FALSE;
        Scalar operand = testsTruth ? expressions.condition(is.operand()) : expressions.bind(is.operand());
        if (is.test() instanceof Expression.IsType type) {
            return isType(type, operand);
        }
        return switch ((Expression.IsState) is.test()) {
            case NULL -> new Scalar.Call(ScalarFunctions.IS_NULL, List.of(operand));
            case UNKNOWN -> new Scalar.Call(ScalarFunctions.IS_NULL, List.of(operand));
            case MISSING -> {
                expressions.expectAbsence(is.operand());
                yield new Scalar.Call(ScalarFunctions.IS_MISSING, List.of(operand));
            }
            case TRUE -> new Scalar.Call(ScalarFunctions.IS_TRUE, List.of(operand));
            case FALSE ->
                new Scalar.Call(
                        ScalarFunctions.IS_TRUE, List.of(new Scalar.Call(ScalarFunctions.NOT, List.of(operand))));
        };
    }

    private static Scalar isType(Expression.IsType test, Scalar operand) {
        SqlType type = TypeNames.find(test.type().name());
        if (type == null || type.stored() == null) {
            throw BindingRefusals.invalid(
                    "there is no type " + test.type().name(), test.type().position());
        }
        Scalar name = new Scalar.Constant(AttributeValue.of(type.stored().name()));
        return new Scalar.Call(ScalarFunctions.HAS_TYPE, List.of(operand, name));
    }

    /** NULL and MISSING are not distinct from each other. */
    private Scalar distinct(Expression.DistinctFrom distinct) {
        Scalar left = expressions.bind(distinct.left());
        Expression writtenRight = expressions.quoted(distinct.right(), left);
        Scalar right = expressions.bind(writtenRight);
        expressions.parameters().expect(distinct.left(), right);
        expressions.parameters().expect(writtenRight, left);
        Scalar same = expressions.cases().drawnOnce(List.of(left, right), operands -> {
            Scalar equal = equality(ScalarFunctions.EQUAL, List.of(distinct.left(), writtenRight), operands);
            return PredicateKinds.notDistinct(equal, operands.get(0), operands.get(1));
        });
        return negated(!distinct.negated(), same);
    }
}
