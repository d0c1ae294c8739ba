package io.partita.planner.binder.expression;

import io.partita.engine.api.error.EditDistance;
import io.partita.engine.api.error.RefusalTexts;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.FunctionCall;
import io.partita.parser.syntax.Expression.StringLiteral;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.context.SideEffect;
import io.partita.planner.binder.syntax.AggregateNames;
import io.partita.planner.catalog.AdvisoryFunction;
import io.partita.planner.catalog.SequenceFunction;
import io.partita.planner.catalog.system.CatalogFunction;
import io.partita.planner.values.dialect.DialectOperand;
import io.partita.planner.values.dialect.TypedInput;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Conversions;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.UntypedText;
import io.partita.planner.values.function.FunctionLibrary;
import io.partita.planner.values.function.GeneratedSeries;
import io.partita.planner.values.function.ListedFunction;
import io.partita.planner.values.function.declaration.LibraryFunction;
import io.partita.planner.values.function.declaration.NamedFunction;
import io.partita.planner.values.function.declaration.Parameter;
import io.partita.planner.values.function.declaration.Signature;
import io.partita.planner.values.function.number.RandomBytes;
import io.partita.planner.values.function.number.RandomValue;
import io.partita.planner.values.function.text.ServerFacts;
import io.partita.planner.values.function.time.IntervalOperator;
import io.partita.planner.values.implicit.ClockReading;
import io.partita.planner.values.implicit.DialectFunction;
import io.partita.planner.values.interval.Interval;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.AttributeTypes;
import io.partita.planner.values.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Calls of functions. */
public final class FunctionBinder {
    /** The functions of text that PostgreSQL also has for bytes. */
    private static final Set<String> OF_BYTES =
            Set.of("CHAR_LENGTH", "SUBSTRING", "OVERLAY", "TRIM", "LTRIM", "RTRIM", "POSITION");

    /** The functions whose purpose is to make a time of a text or a number. */
    private static final Pattern READS_TIME = Pattern.compile("TO_.*|DATE|TIME|TIMESTAMP");

    private final Binding binding;
    private final ExpressionBinder expressions;

    FunctionBinder(Binding binding, ExpressionBinder expressions) {
        this.binding = binding;
        this.expressions = expressions;
    }

    Scalar bind(FunctionCall call) {
        Scalar drawn = drawn(call);
        if (drawn != null) {
            return drawn;
        }
        Scalar listed = new StoredQuantifiers(expressions).ofListed(call);
        if (listed != null) {
            return listed;
        } else if (OverlapBinder.binds(call)) {
            return new OverlapBinder(expressions, call.position()).bind(call.arguments());
        }
        String name = call.name().text();
        if (name.equalsIgnoreCase("ARRAY")
                && call.arguments().size() == 1
                && call.arguments().get(0) instanceof Expression.ScalarSubquery) {
            return expressions.subquery(call);
        }
        NamedFunction named = FunctionLibrary.find(TimeBinder.function(call));
        if (call.over().isPresent() || AggregateNames.find(name) != null || GeneratedSeries.makesRows(name)) {
            expressions.strict().requireTyped(call);
            return expressions.numbers().aggregate(call);
        }
        CatalogFunction ofCatalog = named == null ? CatalogFunction.find(name, binding.catalog()) : null;
        if (named == null && ofCatalog == null) {
            throw new QueryException(
                    QueryErrorCode.UNKNOWN_FUNCTION,
                    "there is no function " + name
                            + suggestion(
                                    name,
                                    ListedFunction.all().stream()
                                            .map(ListedFunction::name)
                                            .toList()),
                    call.name().position());
        }
        if (call.distinct()
                || call.star()
                || call.filter().isPresent()
                || !call.withinGroup().isEmpty()) {
            throw BindingRefusals.invalid(
                    "DISTINCT, *, FILTER and WITHIN GROUP belong to aggregates, and " + name + " is none",
                    call.position());
        }
        if (ofCatalog != null) {
            checkCount(call, ofCatalog.signature());
            if (ofCatalog.isVolatile()) {
                binding.sideEffects().add(SideEffect.AFFECTS_SESSION);
                binding.stages().noteVolatileCall();
            }
            return expressions.ofCatalog().call(ofCatalog, call.arguments());
        }
        checkCount(call, named.signature());
        if (binding.options().dialect().has(Meaning.POSTGRESQL_METADATA) && name.equalsIgnoreCase("VERSION")) {
            return new Scalar.Constant(ServerFacts.POSTGRESQL_VERSION);
        }
        if (named.signature().name().equals("CURRENT_DATABASE")) {
            return new Scalar.Constant(
                    AttributeValue.of(binding.catalog().databases().current()));
        }
        if (expressions.ofCatalog().isAgeOfTransaction(call)) {
            // The catalog has no history, so a tool that asks what has changed must take every row for new.
            return new Scalar.Constant(AttributeValue.of(0), SqlType.INTEGER);
        }
        if (named.isNow()) {
            Scalar now = new Scalar.Now(SqlType.valueOf(named.signature().result()));
            return ClockReading.named(name, now).equals(now) || !binding.hasOnSqlTables(Meaning.TRANSACTION_TIME)
                    ? now
                    : ClockReading.named(name, now);
        }
        if (named.operator() instanceof LibraryFunction function) {
            return bind(call, function);
        }
        return named.operator() instanceof ScalarFunctions operator
                ? bind(call, operator)
                : new Scalar.Call(named.operator(), expressions.bindAll(call.arguments()));
    }

    /** The call of a function that gives another value each time; null for any other. */
    private @Nullable Scalar drawn(FunctionCall call) {
        String name = call.name().text().toUpperCase(Locale.ROOT);
        AdvisoryFunction advisory = AdvisoryFunction.find(name, binding.catalog());
        if (advisory != null) {
            return AdvisoryCalls.bind(advisory, call, binding, expressions);
        }
        SequenceFunction.Kind kind = Stream.of(SequenceFunction.Kind.values())
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElse(null);
        RandomValue random = RandomValue.find(name, binding.catalog()::randomUuid);
        boolean isOfBytes = name.equals(RandomBytes.NAME);
        if (kind == null && random == null && !isOfBytes) {
            return null;
        }
        binding.stages().noteVolatileCall();

        int count = call.arguments().size();
        if ((kind == null ? count != (isOfBytes ? 1 : 0) : count < kind.fewest || count > kind.most)
                || call.star()
                || call.distinct()
                || call.over().isPresent()
                || call.filter().isPresent()) {
            throw BindingRefusals.invalid(
                    "wrong arguments: write " + name + "(" + (kind != null ? kind.arguments : isOfBytes ? "count" : "")
                            + ")",
                    call.position());
        } else if (isOfBytes) {
            return new Scalar.Call(
                    new RandomBytes(binding.catalog()::randomUuid),
                    List.of(expressions.bind(call.arguments().get(0))));
        } else if (kind == null) {
            return new Scalar.Call(random, List.of());
        }
        if (kind.movesSequence()) {
            binding.sideEffects().add(SideEffect.MOVES_SEQUENCE);
        }
        return new Scalar.Call(
                new SequenceFunction(kind, binding.catalog()),
                call.arguments().stream().map(expressions.ofCatalog()::name).toList());
    }

    /** Returns the end of a message that names the nearest function, or an empty text if none is near. */
    public static String suggestion(String written, List<String> names) {
        return EditDistance.nearest(written, names, written.length() > 5 ? 2 : 1)
                .map(name -> "; did you mean " + name + "?")
                .orElse("");
    }

    private void checkCount(FunctionCall call, Signature signature) {
        int count = TimeBinder.arguments(call).size();
        if (count >= signature.required() && count <= signature.most()) {
            return;
        }
        String most = signature.required() == signature.most() ? "" : " to " + signature.most();
        throw BindingRefusals.invalid(
                "wrong number of arguments: " + call.name().text() + " takes " + signature.required() + most + ", not "
                        + count + ": " + signature.text(),
                call.position());
    }

    private Scalar bind(FunctionCall call, ScalarFunctions function) {
        List<Expression> arguments = call.arguments();
        return switch (function) {
            case IS_MISSING -> isMissing(call);
            case NOT -> ScalarFunctions.NOT.of(isMissing(call));
            case HAS_TYPE -> hasType(call);
            case BEGINS_WITH, CONTAINS -> search(call, function);
            case MAP -> map(call);
            case NULLIF ->
                expressions
                        .cases()
                        .drawnOnce(expressions.bindAll(arguments), operands -> nullIfEqual(arguments, operands));
            case COALESCE -> expressions.common().call(function, arguments, expressions.bindAll(arguments));
            case REMAINDER ->
                new Scalar.Call(
                        function,
                        arguments.stream()
                                .map(argument -> expressions.arithmetic().number(argument, expressions.bind(argument)))
                                .toList());
            default -> new Scalar.Call(function, expressions.bindAll(arguments));
        };
    }

    private Scalar nullIfEqual(List<Expression> written, List<Scalar> operands) {
        if (operands.get(0) instanceof Scalar.Argument
                && binding.has(Meaning.STRICT_TYPES)
                && written.get(0) instanceof Expression.Parameter) {
            Scalar typed = expressions
                    .parameters()
                    .typedAs(
                            operands.get(0),
                            operands.get(0),
                            expressions.types().describe("", operands.get(1)));
            if (!typed.equals(operands.get(0))) {
                return nullIfEqual(written, List.of(typed, operands.get(1)));
            }
        }
        if (written.get(0) instanceof Expression.StringLiteral
                && !(operands.get(0) instanceof Scalar.Call)
                && binding.has(Meaning.STRICT_TYPES)) {
            // A quoted literal has the type of the other argument, and gives it to the result.
            expressions.strict().requireCommon(written, operands);
            Scalar typed = expressions.common().elements(operands).get(0);
            if (!typed.equals(operands.get(0))) {
                return nullIfEqual(written, List.of(typed, operands.get(1)));
            }
        }
        expressions.parameters().suggest(operands.get(0), operands.get(1));
        expressions.parameters().suggest(operands.get(1), operands.get(0));
        Scalar first = expressions.numbers().beside(operands.get(0), operands.get(1));
        if (!first.equals(operands.get(0))) {
            return nullIfEqual(written, List.of(first, operands.get(1)));
        }
        List<Scalar> compared = expressions.compared().of(written, operands);
        return compared.stream().map(UntypedText::strip).toList().equals(operands)
                ? new Scalar.Call(ScalarFunctions.NULLIF, compared)
                : new Scalar.Call(
                        ScalarFunctions.CASE,
                        List.of(
                                new Scalar.Call(ScalarFunctions.EQUAL, compared),
                                new Scalar.Constant(AttributeValue.nullValue()),
                                operands.get(0)));
    }

    private Scalar isMissing(FunctionCall call) {
        Scalar path = document(call);
        expressions.expectAbsence(call.arguments().get(0));
        return ScalarFunctions.IS_MISSING.of(path);
    }

    /** The first argument, which must be a document path. */
    private Scalar document(FunctionCall call) {
        Scalar path = expressions.bind(call.arguments().get(0));
        if (call.arguments().get(0) instanceof Expression.PathExpression && !(path instanceof Scalar.WholeItem)) {
            return path;
        }
        throw BindingRefusals.invalid(
                RefusalTexts.pathRequired(call.name().text().toLowerCase(Locale.ROOT)),
                call.arguments().get(0).position());
    }

    private Scalar hasType(FunctionCall call) {
        Scalar type = expressions.bind(call.arguments().get(1));
        if (type instanceof Scalar.Constant constant) {
            try {
                AttributeTypes.named(constant.value());
            } catch (QueryException unknown) {
                throw BindingRefusals.at(unknown, call.arguments().get(1).position());
            }
        }
        return new Scalar.Call(ScalarFunctions.HAS_TYPE, List.of(document(call), type));
    }

    private Scalar search(FunctionCall call, ScalarFunctions function) {
        Scalar searched = expressions.bind(call.arguments().get(0));
        Scalar sought = expressions.bindValue(call.arguments().get(1));
        expressions.parameters().expect(call.arguments().get(1), searched);
        return new Scalar.Call(function, List.of(searched, sought));
    }

    private Scalar map(FunctionCall call) {
        List<Scalar> operands = expressions.bindAll(call.arguments());
        if (binding.has(Meaning.DOCUMENT_FUNCTIONS)
                && !operands.isEmpty()
                && operands.size() <= 2
                && (expressions.types().of(operands.get(0)) == SqlType.LIST
                        || DocumentOperands.elements(call.arguments().get(0)) != null)) {
            return call("JSONB_OBJECT", call.arguments(), operands);
        } else if (call.arguments().size() % 2 == 1) {
            throw BindingRefusals.invalid("the last name has no value", call.position());
        }
        return new Scalar.Call(ScalarFunctions.MAP, operands);
    }

    private Scalar bind(FunctionCall call, LibraryFunction function) {
        if (function.symbol().equals("DATE_PART")) {
            return expressions
                    .numbers()
                    .asDouble(datePart(call.arguments().get(0), call.arguments().get(1)));
        } else if (function.symbol().startsWith("TO_TIMESTAMP")
                && call.arguments().size() == 1
                && binding.has(Meaning.POSTGRESQL_TIMES)) {
            return instant(function, call.arguments().get(0));
        }
        Scalar result = call(function, TimeBinder.arguments(call));
        return function.symbol().equals("TO_TIMESTAMP") && binding.has(Meaning.POSTGRESQL_TIMES)
                ? Conversions.castOf(result, SqlType.TIMESTAMPTZ)
                : result;
    }

    /** Binds {@code TIMESTAMPTZ '..'}, whose offset counts, and TO_TIMESTAMP of a number, which is always one of seconds. */
    private Scalar instant(LibraryFunction function, Expression argument) {
        Expression written = argument instanceof Expression.TemporalLiteral time
                ? new StringLiteral(time.text(), time.position())
                : argument;
        Scalar value = expressions.bind(written);
        if (expressions.types().of(value).stored() == AttributeType.N) {
            return ScalarFunctions.CAST.of(
                    call("FROM_UNIXTIME", List.of(written), List.of(value)),
                    DocumentOperands.name(SqlType.TIMESTAMPTZ),
                    new Scalar.Constant(AttributeValue.of(TypedInput.DIGITS)));
        } else if (written instanceof StringLiteral text) {
            StrictTypes.requireFit(AttributeValue.of(text.value()), SqlType.TIMESTAMPTZ, text.position());
            return Conversions.castOf(
                    expressions.dialect().input(text, value, SqlType.TIMESTAMPTZ), SqlType.TIMESTAMPTZ);
        }
        return call(function, List.of(written), List.of(value));
    }

    /** Binds EXTRACT and DATE_PART, of a date, a time or an interval. */
    Scalar datePart(Expression part, Expression written) {
        Scalar name = expressions.bind(part);
        Scalar operand = IntervalBinder.ofDateDifference(expressions.bind(written));
        if (expressions.types().of(operand) != SqlType.INTERVAL) {
            TimeBinder.requirePart(part);
            SqlType type = expressions.types().of(operand);
            if (binding.has(Meaning.POSTGRESQL_TIMES)
                    && (type == SqlType.DATE || type == SqlType.LOCAL_TIMESTAMP)
                    && part instanceof StringLiteral text
                    && text.value().equalsIgnoreCase("EPOCH")) {
                // A local time counts as if it were in UTC.
                operand = new Scalar.Call(
                        FunctionLibrary.get("AT_TIME_ZONE").operator(),
                        List.of(
                                TimestampTypes.as(operand, SqlType.LOCAL_TIMESTAMP),
                                new Scalar.Constant(AttributeValue.of("UTC"))));
            }
            return call("DATE_PART", List.of(part, written), List.of(name, operand));
        } else if (part instanceof StringLiteral text) {
            try {
                Interval.ZERO.part(text.value());
            } catch (QueryException unknown) {
                throw BindingRefusals.at(unknown, part.position());
            }
        }
        return IntervalOperator.PART.of(name, operand);
    }

    /** A call of a function that the language has a grammar of its own for. */
    Scalar call(String name, List<Expression> arguments) {
        return call((LibraryFunction) FunctionLibrary.get(name).operator(), arguments);
    }

    /** Binds a call whose arguments are bound already. */
    Scalar call(String name, List<Expression> arguments, List<Scalar> bound) {
        return call((LibraryFunction) FunctionLibrary.get(name).operator(), arguments, bound);
    }

    private Scalar call(LibraryFunction function, List<Expression> arguments) {
        List<Scalar> bound = new ArrayList<>(arguments.size());
        for (int i = 0; i < arguments.size(); i++) {
            bound.add(
                    function.signature().parameter(i).isUnit()
                            ? TimeBinder.unit(arguments.get(i))
                            : function.signature().parameter(i).type().equals("STRING|NUMBER|BOOLEAN")
                                    ? expressions.bindAsText(arguments.get(i))
                                    : expressions.bind(arguments.get(i)));
        }
        return call(function, arguments, bound);
    }

    private Scalar call(LibraryFunction function, List<Expression> arguments, List<Scalar> given) {
        if (function.symbol().startsWith("JSONB_CONTAIN")
                && expressions.documents().areArrays(given)) {
            int whole = function.symbol().equals("JSONB_CONTAINS") ? 0 : 1;
            return call(
                    "ARRAY_CONTAINS_ALL",
                    List.of(arguments.get(whole), arguments.get(1 - whole)),
                    List.of(given.get(whole), given.get(1 - whole)));
        }
        if (binding.has(Meaning.POSTGRESQL_TEXT)
                && OF_BYTES.contains(function.symbol())
                && given.stream().anyMatch(each -> expressions.types().of(each) == SqlType.BINARY)) {
            return onBytes(function, given);
        }
        expressions.documents().checkPath(function.symbol(), arguments, given);
        List<Scalar> bound = expressions.documents().arguments(function.signature(), arguments, given);
        if (function.symbol().equals("TO_CHAR") && expressions.types().of(bound.get(0)) == SqlType.INTERVAL) {
            return call("INTERVAL_TO_CHAR", arguments, bound);
        } else if (function.symbol().equals("TO_CHAR")) {
            bound = expressions.dialect().withTemplate(bound.get(0), bound.get(1));
        }
        List<Scalar> operands = new ArrayList<>(arguments.size());
        for (int i = 0; i < arguments.size(); i++) {
            operands.add(argument(
                    function.signature(),
                    i,
                    arguments.get(i),
                    expressions.dialect().argument(function.signature(), i, bound.get(i))));
        }
        if (operands.isEmpty() && isOfNow(function.signature())) {
            operands.add(new Scalar.Now(SqlType.TIMESTAMP));
        }
        Scalar call = expressions
                .common()
                .call(function, arguments, new TextArguments(expressions).of(function.signature(), given, operands));
        if (function.symbol().equals("DATE_TRUNC")) {
            return expressions.dialect().widened(call, SqlType.TIMESTAMPTZ);
        } else if (function.symbol().equals("ARRAY_CAT")) {
            return expressions.dialect().array(DialectOperand.JOINED, call);
        }
        return function.signature().result().equals("JSON")
                ? expressions.documents().result(call)
                : expressions.numbers().typed(call);
    }

    private static Scalar onBytes(LibraryFunction function, List<Scalar> given) {
        Scalar call = new Scalar.Call(
                function,
                IntStream.range(0, given.size())
                        .mapToObj(place ->
                                function.signature().parameter(place).type().equals("STRING")
                                        ? new Scalar.Call(DialectFunction.BYTES_AS_TEXT, List.of(given.get(place)))
                                        : given.get(place))
                        .toList());
        return function.signature().result().equals("STRING")
                ? new Scalar.Call(DialectFunction.TEXT_AS_BYTES, List.of(call))
                : call;
    }

    /** The list of the rows that a function makes. */
    Scalar rows(LibraryFunction function, FunctionCall call) {
        checkCount(call, function.signature());
        return call(function, call.arguments());
    }

    /** Whether it is of the current time if no other is given. */
    private static boolean isOfNow(Signature signature) {
        return signature.parameters().size() == 1
                && signature.required() == 0
                && signature.parameter(0).expected() == SqlType.TIMESTAMP;
    }

    /** Converts an argument to the type of its parameter, or refuses it. */
    Scalar argument(Signature signature, int place, Expression argument, Scalar bound) {
        Parameter parameter = signature.parameter(place);
        Scalar operand = switch (parameter.type()) {
            case "JSON" -> expressions.documents().json(argument, bound);
            case "NUMBER" -> expressions.arithmetic().number(argument, bound);
            case "STRING|NUMBER|BOOLEAN" ->
                expressions
                        .coercion()
                        .named(
                                argument,
                                expressions
                                        .types()
                                        .asTextOfJson(expressions.dialect().text(bound), SqlType.STRING));
            case "ANY" ->
                expressions
                        .coercion()
                        .named(
                                argument,
                                signature.result().equals("JSON")
                                        ? expressions.dialect().json(bound)
                                        : bound);
            case "BOOLEAN" -> expressions.coercion().truth(argument, bound);
            case "TIMESTAMP" ->
                expressions
                        .coercion()
                        .named(
                                argument,
                                READS_TIME.matcher(signature.name()).matches()
                                        ? bound
                                        : expressions.coercion().time(argument, bound));
            case "STRING|BINARY" ->
                expressions.coercion().asText(expressions.coercion().named(argument, bound));
            case "STRING" ->
                expressions
                        .coercion()
                        .asText(expressions
                                .coercion()
                                .named(argument, expressions.coercion().text(argument, bound)));
            default -> expressions.coercion().named(argument, bound);
        };
        binding.parameters().expect(argument, parameter.expected(), null);
        SqlType type = expressions.matched().certainType(operand, parameter);
        if (!parameter.mayBe(type)) {
            throw new QueryException(
                    QueryErrorCode.TYPE_MISMATCH,
                    LibraryFunction.mismatch(signature, parameter, type),
                    argument.position());
        }
        return TimestampTypes.changesZone(signature)
                ? TimestampTypes.as(operand, expressions.types().of(operand))
                : operand;
    }

    /** TRIM([side] [characters] FROM text). */
    Scalar trim(Expression.Trim trim) {
        List<Expression> arguments = new ArrayList<>();
        arguments.add(trim.operand());
        trim.characters().ifPresent(arguments::add);
        return call(
                switch (trim.side()) {
                    case BOTH -> "TRIM";
                    case LEADING -> "LTRIM";
                    case TRAILING -> "RTRIM";
                },
                arguments);
    }
}
