package io.partita.planner.binder.expression;

import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.syntax.DeclaredParameter;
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
import io.partita.planner.binder.scope.DocumentPlace;
import io.partita.planner.binder.scope.KeyType;
import io.partita.planner.binder.scope.Scope;
import io.partita.planner.binder.scope.Subscripts;
import io.partita.planner.binder.scope.TextSearchWarnings;
import io.partita.planner.binder.syntax.ColumnLabels;
import io.partita.planner.binder.syntax.PathSteps;
import io.partita.planner.binder.syntax.QuotedValues;
import io.partita.planner.binder.syntax.RowPredicates;
import io.partita.planner.catalog.names.UnsampledName.Use;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.FoldedCase;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.TypedText;
import io.partita.planner.values.function.declaration.LibraryFunction;
import io.partita.planner.values.implicit.IdleCast;
import io.partita.planner.values.limit.PlanningWork;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.PostgresqlType;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Expressions over the attributes of one table, or over none. */
public final class ExpressionBinder {

    private static final Set<String> OF_SESSION =
            Set.of("CURRENT_USER", "SESSION_USER", "CURRENT_SCHEMA", "CURRENT_CATALOG");

    private final Binding binding;
    private final boolean isOfQuery;
    private final @Nullable Scope scope;
    private final LiteralBinder literals;
    private final FunctionBinder functions;
    private final TimeBinder times;
    private final TimeComparison comparison;
    private final ScalarTypes types;
    private final ArithmeticBinder arithmetic;
    private final ColumnSpelling spelling;
    private final OperandCoercion coercion;
    private final ComparedOperands compared;
    private final CommonType common;
    private final PredicateBinder predicates;

    /**
     * @param scope null where no attribute can be named
     */
    public ExpressionBinder(Binding binding, @Nullable Scope scope) {
        this(binding, scope, scope != null && !(scope instanceof ColumnScope));
    }

    /** @param isOfQuery false for the values of an INSERT and for the rules of a table */
    public ExpressionBinder(Binding binding, @Nullable Scope scope, boolean isOfQuery) {
        this.isOfQuery = isOfQuery;
        this.binding = binding;
        this.scope = scope;
        this.literals = new LiteralBinder(this);
        this.types = new ScalarTypes(scope);
        this.functions = new FunctionBinder(binding, this);
        this.spelling = new ColumnSpelling(this, scope);
        this.times = new TimeBinder(this, functions, types);
        this.arithmetic = new ArithmeticBinder(this, functions, times);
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
                && spelling().bytesBeside(beside) == TypedText.BYTEA) {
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

    DocumentPlace place(Scalar value) {
        return DocumentPlace.of(value, scope);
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

    public ArithmeticBinder arithmetic() {
        return arithmetic;
    }

    CastBinder casts() {
        return new CastBinder(this, scope, literals);
    }

    CaseBinder cases() {
        return new CaseBinder(this);
    }

    public ParameterHints parameters() {
        return new ParameterHints(this, scope);
    }

    ColumnSpelling spelling() {
        return spelling;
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

    /** Binds an expression whose literals belong to the plan. */
    public Scalar bind(Expression expression) {
        if (isOfQuery
                && expression instanceof Expression.BinaryLiteral
                && binding.has(Meaning.STRICT_TYPES)
                && binding.views().isEmpty()) {
            throw new QueryException(
                    QueryErrorCode.NOT_SUPPORTED,
                    "X'…' is a string of bits in PostgreSQL, which Partita lacks; write '\\x…'::bytea for bytes",
                    expression.position());
        }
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
            Scalar.Argument argument = binding.parameters().bind(parameter, false);
            if (parameter.declared().type().equals(DeclaredParameter.STORED)) {
                binding.parameters().stored().add(argument);
            }
            int scale = parameter.declared().scale();
            return scale == 0
                    ? binding.parameters().numbered(argument)
                    : new Scalar.Call(new IdleCast(SqlType.NUMBER, ValueForm.decimal(scale)), List.of(argument));
        } else if (expression instanceof Expression.MissingLiteral) {
            return new Scalar.Missing();
        } else if (expression instanceof Expression.FunctionCall call && LongSum.is(call)) {
            return arithmetic().longSum(call.arguments());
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
        if (isSqlArray(base) && spelling().declaredType(base) != null) {
            binding.warnings().add(Subscripts.COMPUTED);
        }
    }

    /** The lists of document tables are those of PartiQL. */
    public boolean isSqlArray(Scalar value) {
        return types.of(value) == SqlType.LIST
                && (types.attribute(value) == null || spelling().declaredType(value) != null);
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
        if (expression instanceof Arithmetic operator) {
            return arithmetic.of(operator);
        } else if (expression instanceof Expression.Signed signed) {
            return signed.negative() ? arithmetic().negated(signed.operand()) : bind(signed.operand());
        } else if (expression instanceof Expression.IntervalLiteral interval) {
            return dialect().interval(IntervalBinder.constant(IntervalBinder.value(interval)));
        } else if (expression instanceof Case conditional) {
            return cases().conditional(conditional);
        } else if (expression instanceof Expression.Cast cast) {
            return Objects.requireNonNullElseGet(ofCatalog().cast(cast), () -> casts().cast(cast));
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
            if (base.has(part -> part instanceof Scalar.Call call
                    && (call.function() == ScalarFunctions.CAST || call.function() == ScalarFunctions.COALESCE))) {
                documents()
                        .checkMembers(
                                base,
                                step.steps().stream()
                                        .takeWhile(each -> each instanceof Expression.NameStep && !each.isSubscript())
                                        .map(each -> ((Expression.NameStep) each)
                                                .name()
                                                .text())
                                        .toList(),
                                step.position(),
                                Use.READ);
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

    /** Binds an expression whose text is wanted, which may be a row. */
    Scalar bindAsText(Expression written) {
        return new RowText(this, scope).bind(written);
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

    /** Whether it is a path into a map as PartiQL writes it, such as {@code address.city}, and no column after its table. */
    boolean isDottedMember(Expression written) {
        return written instanceof PathExpression path
                && !path.steps().isEmpty()
                && path.steps().get(path.steps().size() - 1) instanceof Expression.NameStep last
                && !last.name().quoted()
                && !(path.steps().size() == 1 && scope != null && scope.hasColumn(path.root(), last.name()));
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
}
