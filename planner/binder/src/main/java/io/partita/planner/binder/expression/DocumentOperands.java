package io.partita.planner.binder.expression;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.StringLiteral;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.TypeName;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.scope.DocumentPlace;
import io.partita.planner.binder.type.TypeBoundsBinder;
import io.partita.planner.catalog.names.ComputedMember;
import io.partita.planner.catalog.names.UnsampledName.Use;
import io.partita.planner.values.dialect.FloatConversion;
import io.partita.planner.values.dialect.TypedInput;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Conversions;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.function.FunctionLibrary;
import io.partita.planner.values.function.declaration.Parameter;
import io.partita.planner.values.function.declaration.Signature;
import io.partita.planner.values.implicit.ArrayOperator;
import io.partita.planner.values.implicit.JsonCoercion;
import io.partita.planner.values.implicit.VectorCast;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.ArrayText;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.PostgresqlType;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.TypeNames;
import io.partita.planner.values.type.ValueForm;
import io.partita.planner.values.type.VectorValues;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads quoted literals and parameters as the JSON, arrays and elements that their places expect. */
public record DocumentOperands(ExpressionBinder expressions) {
    /** Finds the names with which a JSON path begins, one by one. */
    private static final Pattern FIRST_MEMBERS = Pattern.compile("(?:^\\$|\\G(?!^))\\.(\\w+)(?![\\w(])");

    private static final Set<String> OF_TEXTS = Set.of("keys", "texts");
    private static final Set<String> OF_ALL_DIMENSIONS = Set.of("ARRAY_LENGTH", "ARRAY_JOIN");
    private static final Set<String> QUANTIFIED = Set.of("ARRAY_ANY", "ARRAY_ALL");

    private static final Set<String> SEARCHING = Set.of(
            "ARRAY_CONTAINS_ALL",
            "ARRAY_OVERLAPS",
            "ARRAY_POSITION",
            "ARRAY_POSITIONS",
            "ARRAY_REMOVE",
            "ARRAY_REPLACE");

    private static boolean isOpen(Expression written) {
        return written instanceof StringLiteral || written instanceof Expression.Parameter;
    }

    private boolean hasTypedArrays() {
        return expressions.binding().has(Meaning.TYPED_ARRAYS);
    }

    /** An operand in the place of JSON. Its text {@code null} is JSON's null in every dialect. */
    Scalar json(Expression written, Scalar bound) {
        if (bound instanceof Scalar.Call call
                && (call.function() == JsonCoercion.MEMBER
                        || (call.function() == ScalarFunctions.CAST && ScalarTypes.castTarget(call) == SqlType.JSON))) {
            return call.function() == JsonCoercion.MEMBER
                    ? call.operands().get(0)
                    : JsonCoercion.JSONB.of(call.operands().get(0));
        }
        return isOpen(written) || expressions.types().of(bound) == SqlType.STRING ? parsed(written, bound) : bound;
    }

    /** Reads text as JSON. A literal is read once, and its mistakes have its position. */
    Scalar parsed(Expression written, Scalar text) {
        try {
            return text instanceof Scalar.Constant literal
                    ? new Scalar.Constant(JsonCoercion.JSONB.apply(literal.value()), SqlType.JSON)
                    : JsonCoercion.JSONB.of(text);
        } catch (QueryException malformed) {
            throw BindingRefusals.at(malformed, written.position());
        }
    }

    /** A JSON value as the dialect has it: in {@code sql}, null is NULL. */
    public Scalar result(Scalar json) {
        return expressions.binding().has(Meaning.JSON_VALUES) ? json : JsonCoercion.MEMBER.of(json);
    }

    /** An operand in the place of an array. */
    Scalar array(Expression written, Scalar bound, SqlType element) {
        boolean isText = elements(written) != null || (hasTypedArrays() && isOpen(written));
        return isText
                ? (hasTypedArrays() && element != SqlType.JSON && element != SqlType.ANY
                                ? ArrayOperator.CAST
                                : ArrayOperator.READ)
                        .of(ofElements(bound, element), name(element))
                : bound;
    }

    /** Notes the type of an array that is a parameter. */
    private Scalar ofElements(Scalar array, SqlType element) {
        if (element != SqlType.ANY) {
            expressions.binding().parameters().suggest(array, "_" + PostgresqlType.shortName(element, ""));
        }
        return array;
    }

    /** The elements of a literal in braces, as literals; null for any other expression. */
    static @Nullable List<Expression> elements(Expression written) {
        if (!(written instanceof StringLiteral text) || !ArrayText.begins(AttributeValue.of(text.value()))) {
            return null;
        }
        try {
            return ArrayOperator.leaves(ArrayText.parse(text.value())).stream()
                    .<Expression>map(element -> element instanceof StringValue string
                            ? new StringLiteral(string.value(), text.position())
                            : new Expression.NullLiteral(text.position()))
                    .toList();
        } catch (QueryException malformed) {
            throw BindingRefusals.at(malformed, text.position());
        }
    }

    /** Applies the rules for names to the path of a function or subscript into a map, unless a row gives that path. */
    void checkPath(String function, List<Expression> written, List<Scalar> bound) {
        Function<List<@Nullable AttributeValue>, List<String>> reading = switch (function) {
            case "SUBSCRIPT",
                    "JSONB_EXTRACT_PATH",
                    "JSONB_EXTRACT_PATH_TEXT",
                    "JSONB_GET",
                    "JSONB_GET_TEXT",
                    "JSONB_EXISTS" -> DocumentOperands::names;
            case "JSONB_GET_PATH", "JSONB_GET_PATH_TEXT", "JSONB_SET", "JSONB_INSERT" ->
                given -> namesInArray(given.get(0));
            case "JSON_VALUE",
                    "JSON_QUERY",
                    "JSON_EXTRACT",
                    "JSON_EXISTS",
                    "JSONB_PATH_EXISTS",
                    "JSONB_PATH_QUERY_ARRAY",
                    "JSONB_PATH_QUERY_FIRST" -> given -> namesInPath(given.get(0));
            default -> null;
        };
        if (reading == null) {
            return;
        }
        Position position = written.get(0).position();
        boolean assigns = function.equals("JSONB_SET") || function.equals("JSONB_INSERT");
        List<String> names = reading.apply(written.stream()
                .skip(1)
                .<@Nullable AttributeValue>map(
                        key -> key instanceof StringLiteral text ? AttributeValue.of(text.value()) : null)
                .toList());
        if (!names.isEmpty()) {
            checkMembers(bound.get(0), names, position, assigns ? Use.ASSIGNED : Use.READ);
        }
        List<Scalar> keys = bound.stream().skip(1).takeWhile(Scalar::isConstant).toList();
        if (assigns || keys.isEmpty() || written.stream().skip(1).allMatch(StringLiteral.class::isInstance)) {
            return;
        }
        DocumentPlace map = expressions.place(asPath(bound.get(0)));
        if (map.table() != null && !map.table().isSqlTable()) {
            expressions
                    .binding()
                    .names()
                    .use(new ComputedMember(
                            map.table(),
                            map.path(),
                            position,
                            arguments -> reading.apply(keys.stream()
                                    .map(key -> key.evaluate(Row.EMPTY, arguments))
                                    .toList())));
        }
    }

    /** The keys before the first that may be a place in a list. */
    private static List<String> names(List<@Nullable AttributeValue> keys) {
        return keys.stream()
                .takeWhile(
                        key -> key instanceof StringValue text && !text.value().matches("-?[0-9]+"))
                .map(key -> ((StringValue) key).value())
                .toList();
    }

    private static List<String> namesInArray(@Nullable AttributeValue keys) {
        AttributeValue array =
                keys instanceof StringValue text && ArrayText.begins(text) ? ArrayText.parse(text.value()) : keys;
        return array instanceof AttributeValue.ListValue ? names(ArrayOperator.leaves(array)) : List.of();
    }

    private static List<String> namesInPath(@Nullable AttributeValue path) {
        return FIRST_MEMBERS
                .matcher(path instanceof StringValue text ? text.value() : "")
                .results()
                .map(member -> member.group(1))
                .toList();
    }

    /** Applies the rules for names to a way into a JSON value, if the sample shows a map there. */
    void checkMembers(Scalar json, List<String> names, Position written, Use use) {
        List<Scalar> steps = new ArrayList<>(List.of(asPath(json)));
        if (expressions.place(steps.get(0)).showsObjects(expressions.binding())) {
            names.forEach(name -> steps.add(new Scalar.Constant(AttributeValue.of(name))));
            expressions
                    .place(new Scalar.Call(ScalarFunctions.STEP, steps))
                    .checkNames(expressions.binding(), List.of(), written, use);
        }
    }

    /** The path that leads to a JSON value, without the casts on its way. */
    private static Scalar asPath(Scalar json) {
        if (!(json instanceof Scalar.Call call)) {
            return json;
        } else if (call.function() == ScalarFunctions.STEP
                || call.function().symbol().equals("JSONB_GET")) {
            List<Scalar> operands = new ArrayList<>(call.operands());
            operands.set(0, asPath(operands.get(0)));
            return new Scalar.Call(ScalarFunctions.STEP, operands);
        }
        return call.function() instanceof JsonCoercion
                        || call.function() == ScalarFunctions.CAST
                        || call.function() == ScalarFunctions.COALESCE
                ? asPath(call.operands().get(0))
                : json;
    }

    /** The operand of a cast to an array of a type. The dialect {@code sql} leaves the elements of a list as they are. */
    Scalar cast(Expression written, Scalar bound, TypeName element) {
        SqlType type = Objects.requireNonNullElse(TypeNames.ofCast(element.name()), SqlType.ANY);
        boolean isKept = hasTypedArrays()
                ? type == SqlType.JSON && elementType(bound) == type
                : expressions.types().of(bound) == SqlType.LIST;
        if (isKept) {
            return bound;
        }
        // A malformed literal is refused here, where its position is known.
        elements(written);
        boolean readsTexts = hasTypedArrays()
                && TypedInput.concerns(type)
                && (expressions.types().of(bound) == SqlType.STRING || elementType(bound) == SqlType.STRING);
        Scalar array = readsTexts
                ? DialectBinder.read(
                        TypedInput.TEXT,
                        ArrayOperator.READ.of(bound, name(SqlType.STRING)),
                        type == SqlType.TIMESTAMP ? SqlType.LOCAL_TIMESTAMP : type)
                : hasTypedArrays() ? elementsFor(type, bound) : bound;
        List<Scalar> operands = new ArrayList<>(List.of(array, name(type)));
        operands.addAll(TypeBoundsBinder.bounds(element, type));
        return new Scalar.Call(hasTypedArrays() ? ArrayOperator.CAST : ArrayOperator.READ, operands);
    }

    /** Prepares the elements of an array for a cast, as a single value is prepared. */
    private Scalar elementsFor(SqlType type, Scalar array) {
        FloatConversion conversion =
                FloatConversion.between(expressions.types().forms().of(array).ofElement(), type);
        return type == SqlType.STRING
                ? expressions.dialect().joined(array)
                : conversion == null ? array : conversion.of(array);
    }

    static Scalar name(SqlType type) {
        return new Scalar.Constant(AttributeValue.of(type.name()));
    }

    SqlType elementType(Scalar array) {
        return Objects.requireNonNullElse(expressions.types().forms().of(array).element(), SqlType.ANY);
    }

    /** The column that the elements of a collection make. */
    public ColumnDescription column(String label, Scalar collection) {
        ValueForm form = expressions.types().forms().of(collection).ofElement();
        return new ColumnDescription(label, hasTypedArrays() ? elementType(collection) : SqlType.ANY, null, null)
                .withForm(form);
    }

    /** The elements of all dimensions, if the collection is a typed array. */
    public Scalar flat(Scalar collection) {
        SqlType element = hasTypedArrays() ? elementType(collection) : SqlType.ANY;
        return element == SqlType.ANY || element == SqlType.JSON ? collection : ArrayOperator.FLATTEN.of(collection);
    }

    /** Whether {@code @>} compares arrays, and not JSON. */
    boolean areArrays(List<Scalar> operands) {
        return operands.stream().noneMatch(expressions.types()::holdsJson)
                && operands.stream()
                        .map(expressions.types()::of)
                        .anyMatch(FunctionLibrary.get("ARRAY_CONTAINS_ALL")
                                .signature()
                                .parameter(0)::surelyIs);
    }

    /** Gives the arrays and elements among the arguments of a call one type of elements. */
    List<Scalar> arguments(Signature signature, List<Expression> written, List<Scalar> bound) {
        if (signature.parameters().stream().noneMatch(Parameter::isArray)) {
            return bound;
        }
        SqlType element = Stream.concat(
                        bound.stream().map(this::elementType),
                        IntStream.range(0, bound.size())
                                .filter(place -> signature.parameter(place).isElement() && !isOpen(written.get(place)))
                                .mapToObj(place -> expressions.types().of(bound.get(place))))
                .filter(type -> type != SqlType.ANY)
                .findFirst()
                .orElse(SqlType.ANY);
        if (QUANTIFIED.contains(signature.name())
                && (element == SqlType.INTERVAL || expressions.types().enums().among(bound) != null)) {
            throw BindingRefusals.unsupported(
                    "an array of enums or intervals takes only = ANY and <> ALL; compare with (SELECT UNNEST(array))",
                    written.get(0).position());
        }
        if (element == SqlType.INTERVAL && hasTypedArrays() && SEARCHING.contains(signature.name())) {
            throw BindingRefusals.unsupported(
                    "an array of intervals cannot be searched in this way; write = ANY, or compare with (SELECT UNNEST(array))",
                    written.get(0).position());
        }
        List<Scalar> operands = new ArrayList<>(bound);
        for (int place = 0; place < bound.size(); place++) {
            Parameter parameter = signature.parameter(place);
            if (parameter.isArray()) {
                Scalar array = array(
                        written.get(place),
                        bound.get(place),
                        OF_TEXTS.contains(parameter.name()) ? SqlType.STRING : element);
                operands.set(place, OF_ALL_DIMENSIONS.contains(signature.name()) ? flat(array) : array);
            } else if (parameter.isElement() && hasTypedArrays() && isOpen(written.get(place))) {
                operands.set(
                        place,
                        element == SqlType.JSON
                                ? parsed(written.get(place), bound.get(place))
                                : Conversions.castOf(bound.get(place), element));
            }
        }
        if (QUANTIFIED.contains(signature.name()) && bound.size() == 3) {
            operands.set(0, expressions.numbers().besideElements(written.get(0), operands.get(0), bound.get(2)));
        }
        List<Integer> places = IntStream.range(0, operands.size())
                .filter(place -> signature.parameter(place).isArray()
                        || signature.parameter(place).isElement())
                .boxed()
                .toList();
        Iterator<Scalar> spelt =
                inOneForm(places.stream().map(operands::get).toList()).iterator();
        places.forEach(place -> operands.set(place, spelt.next()));
        return operands;
    }

    /** Gives the constants among arrays and their elements the spelling of the others, such as that of UUIDs. */
    public List<Scalar> inOneForm(List<Scalar> values) {
        return expressions.types().texts().constantsInForm(values, expressions.binding());
    }

    /** How text beside JSON is read. */
    JsonCoercion reading(JsonCoercion inSql) {
        return expressions.binding().has(Meaning.JSON_VALUES) ? JsonCoercion.JSONB : inSql;
    }

    /** Reads a literal or parameter as a value of the map, list or set beside it, or fails. */
    Scalar asDocument(Scalar open, Scalar beside) {
        SqlType type = expressions.types().of(beside);
        SqlType element = elementType(beside);
        return Conversions.castOf(
                type == SqlType.LIST ? ArrayOperator.READ.of(ofElements(open, element), name(element)) : open, type);
    }

    /** A literal or parameter that is compared with arrays, or is another choice than they are. */
    Scalar besideArrays(Scalar open, List<Scalar> arrays) {
        if (arrays.stream().anyMatch(expressions.ofCatalog()::isVector)) {
            return expressions.ofCatalog().vector(open);
        } else if (!Spread.isSpread(open)
                && arrays.stream().map(expressions.types().forms()::of).anyMatch(ValueForm.VECTOR::equals)) {
            return new Scalar.Call(new VectorCast(VectorValues.ANY_DIMENSIONS, false), List.of(open));
        }
        return arrays.stream()
                .map(this::elementType)
                .filter(type -> type != SqlType.ANY && hasTypedArrays())
                .findFirst()
                .map(type -> ArrayOperator.READ.of(ofElements(open, type), name(type)))
                .map(array -> inOneForm(
                                Stream.concat(Stream.of(array), arrays.stream()).toList())
                        .get(0))
                .orElse(open);
    }

    /** The row of a derived table or a view, with NULL for each column that is MISSING. Other values stay unchanged. */
    Scalar withAllColumns(Scalar value) {
        if (!(value instanceof Scalar.Call row)
                || row.function() != ScalarFunctions.MAP
                || !expressions.binding().has(Meaning.JSON_VALUES)) {
            return value;
        }
        Scalar none = new Scalar.Constant(AttributeValue.nullValue());
        return new Scalar.Call(
                ScalarFunctions.MAP,
                row.operands().stream()
                        .map(each -> each instanceof Scalar.Constant
                                ? each
                                : ScalarFunctions.COALESCE.of(
                                        expressions.dialect().json(each), none))
                        .toList());
    }
}
