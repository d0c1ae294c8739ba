package io.partita.planner.values.function;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.MapValue;
import io.partita.parser.StatementParser;
import io.partita.planner.values.function.declaration.Inputs;
import io.partita.planner.values.function.declaration.LibraryFunction;
import io.partita.planner.values.function.declaration.NamedFunction;
import io.partita.planner.values.function.declaration.Signature;
import io.partita.planner.values.function.document.ArrayFunctions;
import io.partita.planner.values.function.document.JsonMembers;
import io.partita.planner.values.function.document.JsonPath;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.Jsonb;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A function that makes rows. It gives a list with an element for each row, which is itself a list if there are several columns.
 *
 * @param columns one without a label is called as the function's alias
 */
public record RowFunction(LibraryFunction rows, List<ColumnDescription> columns) {
    /** UNNEST of several arrays, whose columns depend on the call. */
    public static final LibraryFunction ZIP = LibraryFunction.lenient(
            Signature.of("UNNEST(list LIST|SET, ...) LIST"), in -> AttributeValue.of(ArrayFunctions.zipped(in)));

    private static final ColumnDescription KEY = column("key", SqlType.STRING);
    private static final ColumnDescription VALUE = column("value", SqlType.JSON);
    private static final ColumnDescription VALUE_TEXT = column("value", SqlType.STRING);
    private static final ColumnDescription TEXT = column("", SqlType.STRING);

    private static final Map<String, RowFunction> BY_NAME = Stream.of(
                    of(
                            "JSONB_ARRAY_ELEMENTS(document JSON)",
                            in -> JsonMembers.array(in.value(0)).stream().map(Jsonb::whole),
                            VALUE),
                    of(
                            "JSONB_ARRAY_ELEMENTS_TEXT(document JSON)",
                            in -> JsonMembers.array(in.value(0)).stream().map(JsonMembers::text),
                            VALUE_TEXT),
                    of("JSONB_EACH(document JSON)", in -> entries(in, Jsonb::whole), KEY, VALUE),
                    of("JSONB_EACH_TEXT(document JSON)", in -> entries(in, JsonMembers::text), KEY, VALUE_TEXT),
                    of(
                            "JSONB_OBJECT_KEYS(document JSON)",
                            in -> Jsonb.keys(JsonMembers.object(in.value(0))).stream()
                                    .map(AttributeValue::of),
                            TEXT),
                    of(
                            "GENERATE_SUBSCRIPTS(list LIST, dimension NUMBER)",
                            in -> IntStream.rangeClosed(1, ArrayFunctions.length(in))
                                    .mapToObj(AttributeValue::of),
                            column("", SqlType.INTEGER)),
                    of("_PG_EXPANDARRAY(list LIST)", RowFunction::numbered, column("", SqlType.MAP)),
                    of(
                            "PG_GET_KEYWORDS()",
                            in -> StatementParser.reservedWords().stream()
                                    .sorted()
                                    .map(word ->
                                            AttributeValue.of(Stream.of(word.toLowerCase(Locale.ROOT), "R", "reserved")
                                                    .map(AttributeValue::of)
                                                    .toList())),
                            column("word", SqlType.STRING),
                            column("catcode", SqlType.STRING),
                            column("catdesc", SqlType.STRING)),
                    // No table is a partition of another.
                    of("PG_PARTITION_ANCESTORS(relation ANY)", in -> Stream.empty(), column("relid", SqlType.BIGINT)),
                    of(
                            "PG_AVAILABLE_EXTENSION_VERSIONS()",
                            in -> Stream.empty(),
                            column("name", SqlType.STRING),
                            column("version", SqlType.STRING)),
                    of(
                            "PG_OPTIONS_TO_TABLE(options LIST)",
                            RowFunction::options,
                            column("option_name", SqlType.STRING),
                            column("option_value", SqlType.STRING)),
                    of(
                            "JSONB_PATH_QUERY(document JSON, path STRING)",
                            in -> JsonPath.matches(in).map(Jsonb::whole),
                            column("", SqlType.JSON)),
                    ofList("REGEXP_SPLIT_TO_TABLE", "REGEXP_SPLIT_TO_ARRAY", TEXT),
                    ofList(
                            "REGEXP_MATCHES",
                            "REGEXP_ALL_MATCHES",
                            column("", SqlType.LIST).withForm(ValueForm.NONE.array(SqlType.STRING))))
            .collect(Collectors.toUnmodifiableMap(function -> function.rows().symbol(), function -> function));

    public static Stream<RowFunction> all() {
        return BY_NAME.values().stream();
    }

    /** The function of a name in any case, or null. The prefix JSON_ means the same as JSONB_. */
    public static @Nullable RowFunction find(String name) {
        return BY_NAME.get(name.toUpperCase(Locale.ROOT).replace("JSON_", "JSONB_"));
    }

    private static RowFunction of(
            String call, Function<Inputs, Stream<AttributeValue>> rows, ColumnDescription... columns) {
        return new RowFunction(
                LibraryFunction.strict(
                        Signature.of(call + " LIST"),
                        in -> AttributeValue.of(rows.apply(in).toList())),
                List.of(columns));
    }

    /** The elements of what a function of the library gives. */
    private static RowFunction ofList(String name, String listing, ColumnDescription column) {
        NamedFunction list = FunctionLibrary.get(listing);
        return new RowFunction(
                LibraryFunction.free(
                        Signature.of(list.signature().text().replace(listing, name)), list.operator()::evaluate),
                List.of(column));
    }

    private static ColumnDescription column(String label, SqlType type) {
        return new ColumnDescription(label, type, null, null);
    }

    /** Each element as x, with its place from 1 as n. */
    private static Stream<AttributeValue> numbered(Inputs in) {
        List<AttributeValue> elements = in.elements(0);
        return IntStream.range(0, elements.size())
                .mapToObj(place ->
                        AttributeValue.of(Map.of("x", elements.get(place), "n", AttributeValue.of(place + 1))));
    }

    private static Stream<AttributeValue> entries(Inputs in, UnaryOperator<AttributeValue> shown) {
        MapValue object = JsonMembers.object(in.value(0));
        return Jsonb.keys(object).stream()
                .map(key -> AttributeValue.of(List.of(
                        AttributeValue.of(key), shown.apply(object.entries().get(key)))));
    }

    private static Stream<AttributeValue> options(Inputs in) {
        return in.elements(0).stream()
                .filter(AttributeValue.StringValue.class::isInstance)
                .map(option -> ((AttributeValue.StringValue) option).value().split("=", 2))
                .map(parts -> AttributeValue.of(
                        Stream.of(parts).map(AttributeValue::of).toList()));
    }
}
