package io.partita.planner.binder.expression;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.Arithmetic;
import io.partita.parser.syntax.Expression.Case;
import io.partita.parser.syntax.Expression.NameStep;
import io.partita.parser.syntax.Expression.PathExpression;
import io.partita.parser.syntax.Expression.PathStep;
import io.partita.parser.syntax.Expression.StringLiteral;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.LongSum;
import io.partita.parser.syntax.NestedForm;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.TypeName;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.scope.KeyType;
import io.partita.planner.binder.scope.Scope;
import io.partita.planner.binder.syntax.ColumnLabels;
import io.partita.planner.binder.syntax.PathSteps;
import io.partita.planner.binder.syntax.QuotedValues;
import io.partita.planner.binder.syntax.RowPredicates;
import io.partita.planner.binder.type.ResolvedType;
import io.partita.planner.binder.type.TypeBoundsBinder;
import io.partita.planner.catalog.table.TableTraits;
import io.partita.planner.values.aggregate.RunningSum;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.CodedText;
import io.partita.planner.values.expression.Conversions;
import io.partita.planner.values.expression.FoldedCase;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.TextReadings;
import io.partita.planner.values.expression.TypedText;
import io.partita.planner.values.function.FunctionLibrary;
import io.partita.planner.values.function.declaration.LibraryFunction;
import io.partita.planner.values.implicit.ArrayOperator;
import io.partita.planner.values.implicit.DrawnOnce;
import io.partita.planner.values.implicit.IdleCast;
import io.partita.planner.values.implicit.JsonCoercion;
import io.partita.planner.values.implicit.VectorCast;
import io.partita.planner.values.limit.PlanningWork;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.DeclaredType;
import io.partita.planner.values.type.PostgresqlType;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.TypeNames;
import io.partita.planner.values.type.ValueForm;
import io.partita.planner.values.type.ValueOrigin;
import io.partita.planner.values.type.VectorValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Expressions over the attributes of one table, or over none. */
public final class ExpressionBinder {

    private static final Set<String> OF_SESSION =
            Set.of("CURRENT_USER", "SESSION_USER", "CURRENT_SCHEMA", "CURRENT_CATALOG");

    private final Binding binding;
    private final @Nullable Scope scope;
    private final LiteralBinder literals;
    private final FunctionBinder functions;
    private final TimeBinder times;
    private final TimeComparison comparison;
    private final ScalarTypes types;
    private final IntervalBinder intervals;
    private final OperandCoercion coercion;
    private final ComparedOperands compared;
    private final CommonType common;
    private final PredicateBinder predicates;

    /**
     * @param scope null where no attribute can be named
     */
    public ExpressionBinder(Binding binding, @Nullable Scope scope) {
        this.binding = binding;
        this.scope = scope;
        this.literals = new LiteralBinder(this);
        this.types = new ScalarTypes(scope);
        this.functions = new FunctionBinder(binding, this);
        this.intervals = new IntervalBinder(this, types);
        this.times = new TimeBinder(this, functions, types);
        this.comparison = new TimeComparison(types, stored());
        this.coercion = new OperandCoercion(this, scope);
        this.compared = new ComparedOperands(this, types);
        this.common = new CommonType(types, coercion, documents());
        this.predicates = new PredicateBinder(binding, this);
    }

    public Binding binding() {
        return binding;
    }

    /** How dates and times are compared here. */
    public TimeComparison comparison() {
        return comparison;
    }

    /** The literal as what it means beside a value, which is bound already. */
    Expression quoted(Expression written, Scalar beside) {
        strict().requireFit(written, beside);
        SqlType type = types.of(beside);
        if (written instanceof StringLiteral text
                && type == SqlType.BINARY
                && keyType(beside) != null
                && bytesBeside(beside) == TypedText.BYTEA) {
            return QuotedValues.cast(text, "BYTEA");
        }
        return QuotedValues.read(written, type);
    }

    public ScalarTypes types() {
        return types;
    }

    public DialectBinder dialect() {
        return new DialectBinder(binding, scope);
    }

    public TypedNumbers numbers() {
        return new TypedNumbers(this);
    }

    public StrictTypes strict() {
        return new StrictTypes(this);
    }

    public MatchedTypes matched() {
        return new MatchedTypes(this);
    }

    public DocumentOperands documents() {
        return new DocumentOperands(this);
    }

    public CatalogOperands ofCatalog() {
        return new CatalogOperands(this);
    }

    public OrderedDocuments orderedDocuments() {
        return new OrderedDocuments(this);
    }

    public OperandCoercion coercion() {
        return coercion;
    }

    public ComparedOperands compared() {
        return compared;
    }

    WholeRows rows() {
        return new WholeRows(this, scope);
    }

    TextSearchWarnings searches() {
        return new TextSearchWarnings(binding, scope);
    }

    public CommonType common() {
        return common;
    }

    /** Whether a sum or difference is one of a date or time. */
    public boolean isOfTimes(Arithmetic sum) {
        return sum.left() instanceof Expression.IntervalLiteral
                || sum.right() instanceof Expression.IntervalLiteral
                || isOfTime(sum.left())
                || isOfTime(sum.right());
    }

    /** Functions that only SET has are of numbers and lists. */
    private boolean isOfTime(Expression operand) {
        return !(operand instanceof Expression.FunctionCall call
                        && FunctionLibrary.find(call.name().text()) == null)
                && comparison.isTime(bind(operand));
    }

    /** Binds an expression whose literals belong to the plan. */
    public Scalar bind(Expression expression) {
        AttributeValue literal = literals.plain(expression);
        return literal == null ? counted(expression) : dialect().literal(expression, literal);
    }

    /** Binds an expression that may be a literal which the plan does not depend on. */
    public Scalar bindValue(Expression expression) {
        AttributeValue literal = literals.plain(expression);
        return literal == null ? counted(expression) : binding.literals().liftable(literal, expression.position());
    }

    /** Binds an expression that stands where a truth value is expected, as in WHERE. */
    public Scalar condition(Expression expression) {
        Scalar value =
                bind(binding.has(Meaning.STRICT_TYPES) ? QuotedValues.read(expression, SqlType.BOOLEAN) : expression);
        binding.parameters().suggest(value, PostgresqlType.BOOL.typeName());
        return coercion.truth(expression, value);
    }

    public List<Scalar> bindAll(List<Expression> expressions) {
        List<Scalar> scalars = new ArrayList<>(expressions.size());
        expressions.forEach(expression -> scalars.add(bind(expression)));
        return scalars;
    }

    /** An operand counts as often as it is bound, or as the result has it. */
    private Scalar counted(Expression expression) {
        PlanningWork work = binding.work();
        long before = work.parts();
        Scalar bound = bindOther(expression);
        work.add(Math.max(1, bound.size() - (work.parts() - before)));
        if (binding.views().traced() != null) {
            binding.views().traced().put(expression, types.forms().of(bound));
        }
        return bound;
    }

    private Scalar bindOther(Expression expression) {
        Scalar member = new StepBinder(this, scope).bind(expression);
        if (member != null) {
            return member;
        } else if (expression instanceof PathExpression path) {
            Expression meant = orArray(path);
            return meant instanceof PathExpression ? path(path) : bind(meant);
        } else if (expression instanceof Expression.Parameter parameter) {
            Scalar argument = binding.parameters().bind(parameter, false);
            int scale = parameter.declared().scale();
            return scale == 0
                    ? argument
                    : new Scalar.Call(new IdleCast(SqlType.NUMBER, ValueForm.decimal(scale)), List.of(argument));
        } else if (expression instanceof Expression.MissingLiteral) {
            return new Scalar.Missing();
        } else if (expression instanceof Expression.FunctionCall call && LongSum.is(call)) {
            return longSum(call.arguments());
        } else if (expression instanceof Expression.FunctionCall call && NestedForm.of(call) != null) {
            Expression row = binding.has(Meaning.DECLARED_NAMES) ? rows().orStarredRow(call) : call;
            return row == call ? new NestedBinder(this, scope).bind(NestedForm.of(call), call) : bind(row);
        } else if (expression instanceof Expression.FunctionCall call && WholeRows.is(call)) {
            return rows().bind(call);
        } else if (RowPredicates.row(expression) != null) {
            throw refused(RowPredicates.row(expression));
        } else if (expression instanceof Expression.FunctionCall call && RowText.is(call)) {
            return bindAsText(call.arguments().get(0));
        } else if (expression instanceof Expression.FunctionCall call
                && call.arguments().size() == 1
                && call.name().text().equalsIgnoreCase("FLOAT8")) {
            return bind(new Expression.Cast(
                    call.arguments().get(0),
                    new TypeName("FLOAT8", List.of(), call.position()),
                    false,
                    call.position()));
        } else if (expression instanceof Expression.FunctionCall call) {
            Scalar switched = new StoredExpressions(binding, scope).switched(call);
            return switched == null
                    ? ofCatalog().result(call, functions.bind(new CallSpellings(binding, rows()).meant(call)))
                    : switched;
        } else if (predicates.binds(expression)) {
            return coercion.withinCondition(() -> predicates.bind(rows().ofColumns(expression)));
        } else if (isCollection(expression)) {
            return collection(expression);
        }
        return operation(expression);
    }

    private static boolean isCollection(Expression expression) {
        return expression instanceof Expression.MapLiteral
                || expression instanceof Expression.ListLiteral
                || expression instanceof Expression.SetLiteral;
    }

    private Scalar collection(Expression expression) {
        if (expression instanceof Expression.MapLiteral map) {
            return literals.map(map);
        }
        return expression instanceof Expression.ListLiteral list
                ? literals.list(list)
                : literals.set((Expression.SetLiteral) expression);
    }

    /** A function of the session needs no parentheses where its name cannot be that of a column or an attribute. */
    private Scalar path(PathExpression path) {
        if (scope != null
                && scope.isOfWrite()
                && path.root().text().equalsIgnoreCase("EXCLUDED")
                && rows().orRow(path) != path) {
            // The inserted row of a SQL table has hidden values too.
            return bind(rows().orRow(path));
        }
        try {
            return column(path);
        } catch (QueryException unknown) {
            Expression row = binding.has(Meaning.DECLARED_NAMES) ? rows().orRow(path) : path;
            if (row != path) {
                return bind(row);
            }
            Identifier name =
                    binding.has(Meaning.POSTGRESQL_NAMES) && path.root().text().equalsIgnoreCase("USER")
                            ? new Identifier("CURRENT_USER", false, path.position())
                            : path.root();
            if (unknown.code() != QueryErrorCode.UNKNOWN_COLUMN
                    || !path.steps().isEmpty()
                    || path.root().quoted()
                    || !OF_SESSION.contains(name.text().toUpperCase(Locale.ROOT))) {
                throw unknown;
            }
            return functions.bind(Expression.FunctionCall.of(name, List.of(), path.position()));
        }
    }

    private Scalar column(PathExpression path) {
        if (scope == null) {
            throw new QueryException(
                    QueryErrorCode.UNKNOWN_COLUMN,
                    "there is no attribute " + path.root().text() + " here, because no table is read",
                    path.position());
        }
        Scalar value = scope.resolve(path);
        warnOfSubscript(path);
        return path.steps().isEmpty() ? rows().complete(path, value) : value;
    }

    /** The list that a path such as {@code ARRAY[1]} means here, or else the expression itself. */
    public Expression orArray(Expression written) {
        return Subscripts.orArray(written, scope);
    }

    /** Warns if a path has a subscript of a SQL array, as in {@code tags[1]} or {@code t.tags[1]}. */
    public void warnOfSubscript(PathExpression path) {
        List<PathStep> steps = path.steps();
        int place = !steps.isEmpty() && steps.get(0) instanceof NameStep ? 1 : 0;
        if (place < steps.size() && Subscripts.mayCountFromOne(steps.get(place))) {
            warnOfSubscript(
                    path(new PathExpression(path.root(), steps.subList(0, place), path.position())), steps.get(place));
        }
    }

    /** Warns if a value that gets a computed subscript is an array of a SQL table. */
    public void warnOfComputedSubscript(Scalar base) {
        if (isSqlArray(base) && declaredType(base) != null) {
            binding.warnings().add(Subscripts.COMPUTED);
        }
    }

    /** The lists of document tables are those of PartiQL. */
    public boolean isSqlArray(Scalar value) {
        return types.of(value) == SqlType.LIST && (types.attribute(value) == null || declaredType(value) != null);
    }

    /** Whether subscripts of a value count from 1. In the dialect {@code sql}, the type LIST stays that of PartiQL. */
    public boolean countsFromOne(Scalar value) {
        return isSqlArray(value)
                && (binding.has(Meaning.ARRAYS_FROM_ONE)
                        || (types.forms().of(value).element() != null
                                && (dialect().has(Meaning.ARRAYS_FROM_ONE, value)
                                        || binding.parameters().variables().contains(value))));
    }

    private void warnOfSubscript(Scalar base, PathStep step) {
        if (Subscripts.mayCountFromOne(step) && isSqlArray(base)) {
            binding.warnings().add(Subscripts.warning((Expression.IndexStep) step));
        }
    }

    private Scalar operation(Expression expression) {
        if (expression instanceof Arithmetic arithmetic) {
            return arithmetic(arithmetic);
        } else if (expression instanceof Expression.Signed signed) {
            return signed.negative() ? negated(signed.operand()) : bind(signed.operand());
        } else if (expression instanceof Expression.IntervalLiteral interval) {
            return dialect().interval(IntervalBinder.constant(IntervalBinder.value(interval)));
        } else if (expression instanceof Case conditional) {
            return conditional(conditional);
        } else if (expression instanceof Expression.Cast cast) {
            return Objects.requireNonNullElseGet(ofCatalog().cast(cast), () -> cast(cast));
        } else if (expression instanceof Expression.Trim trim) {
            return functions.trim(trim);
        } else if (expression instanceof Expression.TemporalLiteral temporal) {
            return literals.temporal(temporal);
        } else if (expression instanceof Expression.CurrentTime now) {
            return binding.has(Meaning.POSTGRESQL_TIMES) ? TimeBinder.rounded(now) : times.now(now);
        } else if (expression instanceof Expression.Extract extract) {
            return times.extract(extract);
        } else if (expression instanceof Expression.StepInto step) {
            Scalar base = bind(step.base());
            if (NestedForm.of(step.base()) == null) {
                Scalar element = new StepBinder(this, scope).afterArray(base, step.steps());
                if (element != null) {
                    return element;
                }
                warnOfSubscript(base, step.steps().get(0));
            }
            return scope == null ? PathSteps.stepInto(base, step.steps()) : scope.stepInto(base, step.steps());
        }
        if (expression instanceof Expression.ScalarSubquery) {
            return subquery(expression);
        }
        throw refused(expression);
    }

    private static QueryException refused(Expression expression) {
        if (expression instanceof Expression.RowValue) {
            return BindingRefusals.invalid(
                    "a row of values can only be compared to another row, or by IN to several", expression.position());
        }
        return BindingRefusals.notYet("expressions of this kind are", expression.position());
    }

    private Scalar negated(Expression written) {
        Scalar operand = bind(written);
        return types.of(operand) == SqlType.INTERVAL
                ? IntervalBinder.negated(operand)
                : numbers().typed(ScalarFunctions.NEGATE.of(number(written, operand)));
    }

    private Scalar arithmetic(Arithmetic arithmetic) {
        return arithmetic.operator() == Expression.ArithmeticOperator.CONCATENATE
                ? new ConcatenationBinder(this).bind(arithmetic)
                : arithmetic(arithmetic, bind(arithmetic.left()), bind(arithmetic.right()));
    }

    /** Binds each step of a long sum as if the sum so far were its left operand. */
    private Scalar longSum(List<Expression> terms) {
        List<Scalar> steps = new ArrayList<>(List.of(bind(terms.get(0))));
        for (int place = 1; place < terms.size(); place++) {
            Arithmetic step = LongSum.step(terms, place);
            steps.add(arithmetic(step, new Scalar.Call(sumOf(steps, false), List.of()), bind(step.right())));
        }
        return new Scalar.Call(sumOf(steps, true), steps);
    }

    private RunningSum sumOf(List<Scalar> steps, boolean isComplete) {
        Scalar last = steps.get(steps.size() - 1);
        return new RunningSum(types.of(last), types.forms().of(last), isComplete);
    }

    private Scalar arithmetic(Arithmetic arithmetic, Scalar left, Scalar right) {
        ScalarFunctions function = switch (arithmetic.operator()) {
            case PLUS -> ScalarFunctions.PLUS;
            case MINUS -> ScalarFunctions.MINUS;
            case TIMES -> ScalarFunctions.TIMES;
            case DIVIDE -> ScalarFunctions.DIVIDE;
            case REMAINDER -> ScalarFunctions.REMAINDER;
            case CONCATENATE -> ScalarFunctions.CONCATENATE;
        };

        types.texts().refuseArithmetic(List.of(left, right), arithmetic.position());
        if (function == ScalarFunctions.MINUS && deletesKey(left, arithmetic.right(), right)) {
            return functions.call("JSONB_DELETE", List.of(arithmetic.left(), arithmetic.right()), List.of(left, right));
        }
        Scalar temporal = temporal(
                arithmetic,
                binding.parameters().typed(left),
                binding.parameters().typed(right));
        if (temporal != null) {
            return dialect().interval(temporal);
        } else if (function == ScalarFunctions.MINUS && deletesFromAttribute(left, arithmetic.right(), right)) {
            return functions.call("JSONB_DELETE", List.of(arithmetic.left(), arithmetic.right()), List.of(left, right));
        }
        if (function == ScalarFunctions.MINUS && matched().awaitsTime(arithmetic, left, right)) {
            return new Scalar.Constant(AttributeValue.nullValue());
        }
        strict().requireFit(arithmetic.left(), right);
        strict().requireFit(arithmetic.right(), left);
        Scalar first = operand(arithmetic, arithmetic.left(), left);
        Scalar second = operand(arithmetic, arithmetic.right(), right);
        return numbers()
                .typed(function.of(
                        numbers().quoted(arithmetic.left(), first, second),
                        numbers().quoted(arithmetic.right(), second, first)));
    }

    /** In the dialect {@code sql}, a number is subtracted from JSON, and is no place in an array. */
    private boolean deletesKey(Scalar document, Expression written, Scalar key) {
        if (types.of(document) == SqlType.JSON && binding.has(Meaning.JSON_VALUES)) {
            return true;
        }
        return types.holdsJson(document)
                && (written instanceof StringLiteral text
                        ? TextReadings.number(text.value()) == null
                        : types.of(key) == SqlType.LIST
                                || (types.of(key) == SqlType.STRING && types.of(document) == SqlType.JSON));
    }

    /** The catalog of the dialect {@code postgresql} calls maps, lists and sets JSON, whether or not they are declared. */
    private boolean deletesFromAttribute(Scalar document, Expression written, Scalar key) {
        boolean mayBeDocument = switch (types.of(document)) {
            case ANY, MAP, STRING_SET, NUMBER_SET, BINARY_SET -> !document.isConstant();
            default -> false;
        };
        return mayBeDocument
                && binding.has(Meaning.JSON_VALUES)
                && (written instanceof StringLiteral text
                        ? TextReadings.number(text.value()) == null
                        : types.of(key) == SqlType.LIST);
    }

    /** Binds arithmetic on dates, times and intervals. Returns null for arithmetic on numbers. */
    private @Nullable Scalar temporal(Arithmetic arithmetic, Scalar left, Scalar right) {
        // The steps of a literal would keep the nanoseconds that the dialect has rounded away.
        Scalar result = isRounded(arithmetic.left(), left) || isRounded(arithmetic.right(), right)
                ? null
                : times.interval(arithmetic, left, right);
        if (result == null) {
            result = intervals.arithmetic(arithmetic, left, right);
        }
        return result == null ? times.sum(arithmetic, left, right) : dialect().widened(result, SqlType.TIMESTAMP);
    }

    private static boolean isRounded(Expression written, Scalar bound) {
        return written instanceof Expression.IntervalLiteral interval
                && !bound.equals(IntervalBinder.constant(IntervalBinder.value(interval)));
    }

    private Scalar operand(Arithmetic arithmetic, Expression written, Scalar bound) {
        Scalar operand = number(written, bound);
        checkOperand(arithmetic, written, operand);
        binding.parameters().expect(written, SqlType.NUMBER, null);
        return operand;
    }

    /** {@code '5' + 3} is 8: there is nothing but numbers that a literal in quotes could mean. */
    public Scalar number(Expression written, Scalar operand) {
        Expression number = QuotedValues.read(written, SqlType.NUMBER);
        return number == written ? coercion.number(written, operand) : bind(number);
    }

    /** What cannot be a number, whatever the items hold, is a mistake. */
    private void checkOperand(Arithmetic arithmetic, Expression expression, Scalar operand) {
        if (new ScalarTypes(null).of(operand) == SqlType.JSON) {
            throw new QueryException(
                    QueryErrorCode.TYPE_MISMATCH,
                    "an operand of " + arithmetic.operator().symbol() + " is a number, not JSON; cast it to a number",
                    expression.position());
        }
        AttributeType type = ScalarTypes.certain(operand).stored();

        if (type == null || type == AttributeType.N) {
            return;
        }
        throw new QueryException(
                QueryErrorCode.TYPE_MISMATCH,
                "an operand of " + arithmetic.operator().symbol() + " is a number, not a " + type.words(),
                expression.position());
    }

    private Scalar conditional(Case conditional) {
        Scalar operand = conditional.operand().map(this::bind).orElse(null);
        return operand == null
                ? branches(conditional, null)
                : drawnOnce(List.of(operand), drawn -> branches(conditional, drawn.get(0)));
    }

    /** Binds an operator that repeats its operands, so that each of them draws its value once. */
    Scalar drawnOnce(List<Scalar> operands, Function<List<Scalar>, Scalar> operator) {
        for (int place = 0; place < operands.size(); place++) {
            Scalar operand = operands.get(place);
            if (operand.isVolatile()) {
                DrawnOnce.Mention mention = new DrawnOnce.Mention(place, types.of(operand));
                List<Scalar> mentioned = new ArrayList<>(operands);
                mentioned.set(place, new Scalar.Call(mention, List.of()));
                Scalar result = drawnOnce(mentioned, operator);
                return new Scalar.Call(new DrawnOnce(mention, types.of(result)), List.of(operand, result));
            }
        }
        return operator.apply(operands);
    }

    private Scalar branches(Case conditional, @Nullable Scalar operand) {
        List<Scalar> operands = new ArrayList<>();
        List<Expression> written = new ArrayList<>();
        for (Expression.When branch : conditional.branches()) {
            written.addAll(List.of(branch.condition(), branch.result()));
            operands.add(
                    operand == null
                            ? condition(branch.condition())
                            : equal(conditional.operand().orElseThrow(), operand, branch.condition()));
            operands.add(bind(branch.result()));
        }
        conditional.otherwise().ifPresent(otherwise -> operands.add(bind(otherwise)));
        conditional.otherwise().ifPresent(written::add);
        return common.call(ScalarFunctions.CASE, written, operands);
    }

    /** {@code CASE operand WHEN candidate}. */
    private Scalar equal(Expression operand, Scalar bound, Expression candidate) {
        Expression written = quoted(candidate, bound);
        return new Scalar.Call(
                ScalarFunctions.EQUAL, compared.of(List.of(operand, written), List.of(bound, bind(written))));
    }

    private Scalar cast(Expression.Cast cast) {
        ResolvedType type = ResolvedType.of(cast.type(), binding);
        Scalar converted =
                castToBuiltIn(new Expression.Cast(cast.operand(), type.builtIn(), cast.lenient(), cast.position()));
        Scalar value = type.user() == null ? converted : UserTypeCasts.bind(cast, type.user(), converted, this);
        if (cast.operand() instanceof Expression.Parameter parameter
                && !parameter.declared().type().isEmpty()) {
            binding.parameters().variables().add(value);
        }
        return value;
    }

    private Scalar castToBuiltIn(Expression.Cast cast) {
        SqlType type = TypeNames.ofCast(cast.type().name());
        if (type == null) {
            throw BindingRefusals.unknownType(
                    cast.type().name(), "", cast.type().position());
        }
        if (type == SqlType.INTERVAL && !cast.type().arguments().isEmpty()) {
            throw BindingRefusals.invalid(
                    "INTERVAL takes no precision; leave it out", cast.type().position());
        } else if (type == SqlType.INTERVAL && !cast.lenient() && cast.operand() instanceof StringLiteral text) {
            return dialect().interval(IntervalBinder.constant(IntervalBinder.parse(text.value(), text.position())));
        }
        if (cast.type().name().equals(VectorValues.TYPE)) {
            return vector(cast);
        }
        Scalar bound = castOperand(cast, type);
        Scalar operand = types.asTextOfJson(type == SqlType.STRING ? dialect().text(bound) : bound, type);
        binding.parameters().expect(cast.operand(), type, null);
        suggest(cast);
        if (type == SqlType.JSON && !cast.lenient() && binding.has(Meaning.JSON_VALUES)) {
            return documents().parsed(cast.operand(), operand);
        } else if (cast.type().element().isPresent() && !cast.lenient()) {
            operand = documents()
                    .cast(cast.operand(), operand, cast.type().element().get());
        } else if (typedText(cast.type().name()) == TypedText.CHAR) {
            operand = dialect().blank(operand);
        }
        List<Scalar> operands = new ArrayList<>();
        boolean isDeclared = cast.operand() instanceof Expression.Parameter parameter
                && !parameter.declared().type().isEmpty();
        boolean dropsZone = type == SqlType.TIMESTAMP
                && (types.of(operand) == SqlType.TIMESTAMPTZ || (isDeclared && binding.has(Meaning.POSTGRESQL_TIMES)));
        operands.add(dropsZone ? TimestampTypes.as(operand, SqlType.LOCAL_TIMESTAMP) : operand);
        operands.add(new Scalar.Constant(AttributeValue.of(type.name())));
        operands.addAll(TypeBoundsBinder.bounds(cast.type(), type));
        Scalar.Call converted =
                new Scalar.Call(cast.lenient() ? ScalarFunctions.TRY_CAST : ScalarFunctions.CAST, operands);
        if (type == SqlType.DOUBLE) {
            return numbers().cast(types.orIdle(converted), operand);
        }

        if (hasOwnRules(cast.type().element().orElse(cast.type()))) {
            return types.texts().cast(cast, converted);
        }
        return typedText(cast.type().name()) == TypedText.CHAR
                ? new Scalar.Call(TypedText.CHAR, List.of(converted))
                : typedText(cast.type().name()) == TypedText.UUID
                                && !cast.lenient()
                                && dialect().checksUuid(bound)
                        ? new Scalar.Call(
                                new IdleCast(SqlType.STRING, ValueForm.UUID), List.of(types.orIdle(converted)))
                        : types.orIdle(converted);
    }

    /** Whether a type is text that ignores its case, an address, or a time with a zone. */
    boolean hasOwnRules(TypeName type) {
        ValueForm form = ValueForm.of(SqlType.STRING, type.name());
        return form.isKindOfText() && !form.equals(ValueForm.UUID) && !binding.hasDocumentRules();
    }

    private Scalar vector(Expression.Cast cast) {
        Scalar operand = bind(cast.operand());
        if (cast.operand() instanceof Expression.Parameter) {
            binding.parameters().suggest(operand, PostgresqlType.VECTOR.typeName());
        }
        int dimensions = cast.type().arguments().stream().findFirst().orElse(VectorValues.ANY_DIMENSIONS);
        return new Scalar.Call(new VectorCast(dimensions, cast.lenient()), List.of(operand));
    }

    /** Binds an expression whose text is wanted, which may be a row. */
    Scalar bindAsText(Expression written) {
        return new RowText(this, scope).bind(written);
    }

    private Scalar castOperand(Expression.Cast cast, SqlType type) {
        if (type == SqlType.STRING && RowPredicates.row(cast.operand()) != null) {
            return bindAsText(cast.operand());
        }
        Scalar bound = cast.type().element().isPresent()
                        && cast.operand() instanceof Expression.ListLiteral list
                        && binding.has(Meaning.TYPED_ARRAYS)
                ? literals.array(list, bindAll(list.elements()))
                : bind(cast.operand());
        if (cast.lenient()) {
            return bound;
        } else if (type == SqlType.STRING) {
            bound = new RowText(this, scope).of(cast.operand(), bound);
        }
        strict().requireCast(cast, bound, type);
        boolean becomesUuid = typedText(cast.type().name()) == TypedText.UUID && typedText(bound) != TypedText.UUID;
        return becomesUuid
                ? dialect().uuid(cast.operand(), bound)
                : dialect()
                        .input(
                                cast.operand(),
                                numbers().converted(bound, type),
                                type == SqlType.TIMESTAMP ? SqlType.LOCAL_TIMESTAMP : type);
    }

    /** Records that the statement tests whether a bound path exists. Its first name may be that of a table. */
    void expectAbsence(Expression written) {
        if (written instanceof PathExpression path) {
            binding.names().tested(path.root().text());
            if (!path.steps().isEmpty() && path.steps().get(0) instanceof NameStep first) {
                binding.names().tested(first.name().text());
            }
        }
    }

    /** How the column that a scalar reads spells its text, or null if it keeps any spelling. */
    @Nullable
    TypedText typedText(Scalar scalar) {
        TypedText declared = typedText(declaredType(scalar));
        return declared == null && passesOnChar(scalar) ? TypedText.CHAR : declared;
    }

    /** The values of a CHAR column stay such values in a subquery, a union or a choice. */
    private boolean passesOnChar(Scalar scalar) {
        return !scalar.isConstant()
                && isChar(types.forms().of(scalar))
                && types.origin(scalar) != ValueOrigin.CHAR_CAST
                && types.areOfSqlTables(List.of(scalar));
    }

    private static boolean isChar(ValueForm form) {
        return form.type() == SqlType.STRING && form.element() == null && form.size() > 0;
    }

    @Nullable
    TypedText typedText(ColumnDescription column) {
        return isChar(column.form()) && column.isOfSqlTables()
                ? TypedText.CHAR
                : typedText(declaredType(column.table(), column.attribute()));
    }

    private static @Nullable TypedText typedText(@Nullable String declared) {
        return declared == null ? null : TypedText.of(DeclaredType.of(declared));
    }

    /** Whether it is a path into a map as PartiQL writes it, such as {@code address.city}, and no column after its table. */
    boolean isDottedMember(Expression written) {
        return written instanceof PathExpression path
                && !path.steps().isEmpty()
                && path.steps().get(path.steps().size() - 1) instanceof Expression.NameStep last
                && !last.name().quoted()
                && !(path.steps().size() == 1 && scope != null && scope.hasColumn(path.root(), last.name()));
    }

    /** How text spells bytes beside a binary: with escapes if that is a BYTEA column, or a cast to BYTEA. */
    TypedText bytesBeside(Scalar binary) {
        boolean isCast = binary instanceof Scalar.Call call
                && call.function() == ScalarFunctions.CAST
                && call.operands().size() > 2;
        return isCast || "BYTEA".equals(declaredType(binary)) ? TypedText.BYTEA : TypedText.BYTES;
    }

    /** Whether a value equals others that are spelt otherwise: an interval those of its length, and a text those of another case. */
    public boolean equalsByKey(Scalar value) {
        return !value.isConstant()
                && (ignoresCase(value)
                        || (binding.has(Meaning.POSTGRESQL_TIMES) && types.of(value) == SqlType.INTERVAL));
    }

    /** What a value is grouped by. */
    public Scalar groupKey(Scalar value) {
        if (!equalsByKey(value)) {
            return comparison.formed(value);
        }
        return ignoresCase(value) ? FoldedCase.of(value) : TimeComparison.sortKey(value, SqlType.INTERVAL);
    }

    public List<Scalar> groupKeys(List<Scalar> values) {
        return values.stream().map(this::groupKey).toList();
    }

    /** Whether a scalar is text that is compared and ordered without case. */
    public boolean ignoresCase(Scalar scalar) {
        return types.texts().ignoresCase(scalar);
    }

    /** The same for the column of a subquery. */
    public boolean ignoresCase(ColumnDescription column) {
        return column.form().equals(ValueForm.CASELESS);
    }

    /** The declared type of a column of a SQL table, or null. */
    @Nullable
    String declaredType(Scalar scalar) {
        if (scope == null) {
            return null;
        }
        String own = scope.declaredType(scalar);
        return own == null ? declaredType(scope.table(scalar), scope.attribute(scalar)) : own;
    }

    @Nullable
    String declaredType(@Nullable String table, @Nullable String attribute) {
        return table == null || attribute == null
                ? null
                : binding.catalog().table(table).declaredType(attribute);
    }

    /** Notes of a parameter that it is compared with, or assigned to, what the scalar reads. */
    public void expect(Expression expression, Scalar counterpart) {
        boolean isLeaf = counterpart instanceof Scalar.Attribute || counterpart instanceof Scalar.Column;
        if (scope != null && isLeaf) {
            binding.parameters().expect(expression, writtenType(counterpart), scope.attribute(counterpart));
        }
        if (expression instanceof Expression.Parameter parameter
                && (scope == null || !isLeaf || scope.attribute(counterpart) == null)) {
            suggest(new Scalar.Argument(parameter.index(), false), counterpart);
        }
    }

    /** The type of a scalar; TIMESTAMP for a TIMESTAMPTZ column that still takes local times. */
    private SqlType writtenType(Scalar value) {
        SqlType type = types.of(value);
        boolean isLeaf = value instanceof Scalar.Attribute || value instanceof Scalar.Column;
        String table = scope != null && isLeaf && type == SqlType.TIMESTAMPTZ ? scope.table(value) : null;
        return writtenType(type, table);
    }

    private SqlType writtenType(SqlType type, @Nullable String table) {
        return table == null || type != SqlType.TIMESTAMPTZ
                ? type
                : TableTraits.writtenAs(type, binding.catalog().table(table).definition());
    }

    /** Whether all values of a scalar are instants. */
    boolean isInstant(Scalar value) {
        boolean isOfRule = value instanceof Scalar.Attribute && scope != null && scope.table(value) == null;
        return isOfRule ? scope.holdsInstants(value) : writtenType(value) == SqlType.TIMESTAMPTZ;
    }

    /** The same for a column of a subquery. */
    boolean isInstant(ColumnDescription column) {
        return writtenType(column.certainType(), column.table()) == SqlType.TIMESTAMPTZ;
    }

    /** The type of the key attribute that a scalar is, or null if it is none of the table's own key. */
    @Nullable
    KeyType keyType(Scalar scalar) {
        return scope == null ? null : scope.keyType(scalar);
    }

    /** A call of an aggregate, or of any function over a window. */
    Scalar aggregate(Expression.FunctionCall call) {
        if (scope == null) {
            throw BindingRefusals.invalid("an aggregate needs rows: add FROM", call.position());
        }
        return scope.aggregate(call);
    }

    /** A subquery, in any of its forms. */
    Scalar subquery(Expression expression) {
        if (scope == null) {
            throw BindingRefusals.notYet("subqueries outside of a SELECT are", expression.position());
        }
        return scope.subquery(expression);
    }

    /** The alias that an item of SELECT has, or that the dialect gives it. */
    public Optional<Identifier> alias(Query.Output output) {
        return ColumnLabels.alias(output, binding.options().dialect());
    }

    /** An expression as it is written. */
    public String text(Expression expression) {
        Position position = expression.position();
        return ColumnDescription.labelOf(
                binding.text().substring(position.offset(), position.offset() + position.length()));
    }

    StoredOperands stored() {
        return new StoredOperands(this, scope);
    }

    /** The list of the rows that a function makes. */
    public Scalar rows(LibraryFunction function, Expression.FunctionCall call) {
        return functions.rows(function, call);
    }

    /** Notes the type that PostgreSQL would infer for a parameter that stands beside a value. */
    void suggest(Scalar parameter, Scalar beside) {
        if (parameter instanceof Scalar.Argument) {
            suggest(parameter, types.describe("", beside));
        }
    }

    /** The same beside a column of a query. */
    private void suggest(Scalar parameter, ColumnDescription beside) {
        if (parameter instanceof Scalar.Argument) {
            ColumnDescription column = beside.inItsForm();
            // LENGTH and other counts are BIGINT in a result, and their form has PostgreSQL's type.
            SqlType type = column.type() == SqlType.BIGINT && column.form().equals(ValueForm.INTEGER)
                    ? SqlType.INTEGER
                    : column.type();
            if (type.stored() == AttributeType.N
                    || type.isTemporal()
                    || type == SqlType.BOOLEAN
                    || type == SqlType.BINARY
                    || type == SqlType.INTERVAL) {
                binding.parameters().suggest(parameter, PostgresqlType.shortName(type, ""));
            }
        }
    }

    /** Reads the value of a parameter, which a client may send as text, by the type of the values beside it. A number is not rounded. */
    public Scalar typedAs(Scalar parameter, Scalar value, ColumnDescription beside) {
        suggest(parameter, beside);
        SqlType type = beside.certainType();
        CodedText coded = CodedText.of(beside.form());
        if (type == SqlType.JSON) {
            return JsonCoercion.JSONB.of(value);
        } else if (type == SqlType.LIST) {
            return beside.form().element() == null
                    ? value
                    : ArrayOperator.READ.of(
                            value, DocumentOperands.name(beside.form().element()));
        } else if (type.stored() == AttributeType.N) {
            return new Scalar.Call(
                    new IdleCast(type, beside.form()), List.of(Conversions.castOf(value, SqlType.NUMBER)));
        } else if (type == SqlType.BOOLEAN || type == SqlType.DATE || type == SqlType.TIMESTAMPTZ) {
            return Conversions.castOf(value, type);
        }
        return coded == null ? value : coded.of(value);
    }

    /** A cast to an array or a UUID says more of a parameter than its SQL type does. */
    private void suggest(Expression.Cast cast) {
        TypeName single = cast.type().element().orElse(cast.type());
        boolean isArray = cast.type().element().isPresent();
        if (cast.operand() instanceof Expression.Parameter && (isArray || typedText(single.name()) == TypedText.UUID)) {
            PostgresqlType type = single.alias().equals(Optional.of("OID"))
                    ? PostgresqlType.OID
                    : PostgresqlType.of(TypeNames.ofElement(DeclaredType.of(single.name())), single.name());
            binding.parameters().suggest(bind(cast.operand()), (isArray ? "_" : "") + type.typeName());
        }
    }
}
