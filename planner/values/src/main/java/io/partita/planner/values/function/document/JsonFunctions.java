package io.partita.planner.values.function.document;

import static io.partita.planner.values.function.declaration.NamedFunction.lenient;
import static io.partita.planner.values.function.declaration.NamedFunction.strict;

import io.partita.engine.api.digest.Digests;
import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.function.declaration.CodePoints;
import io.partita.planner.values.function.declaration.NamedFunction;
import io.partita.planner.values.function.declaration.Theme;
import io.partita.planner.values.type.Jsonb;
import io.partita.planner.values.type.ValueJson;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** PostgreSQL's functions of JSON, and those that its operators call. */
public final class JsonFunctions {
    public static final List<NamedFunction> ALL = List.of(
            strict(
                    Theme.DOCUMENT,
                    "JSONB_GET(document JSON, key STRING|NUMBER) JSON",
                    "`->`: a member, or an element from 0, or from the end if negative",
                    in -> Jsonb.whole(JsonMembers.at(in.value(0), in.value(1)))),
            strict(
                    Theme.DOCUMENT,
                    "JSONB_GET_TEXT(document JSON, key STRING|NUMBER) STRING",
                    "`->>`: the same as text",
                    in -> JsonMembers.text(JsonMembers.at(in.value(0), in.value(1)))),
            strict(
                    Theme.DOCUMENT,
                    "JSONB_GET_PATH(document JSON, keys LIST) JSON",
                    "`#>`: the value at a path",
                    in -> Jsonb.whole(JsonMembers.below(in.value(0), in.elements(1)))),
            strict(
                    Theme.DOCUMENT,
                    "JSONB_GET_PATH_TEXT(document JSON, keys LIST) STRING",
                    "`#>>`: the same as text",
                    in -> JsonMembers.text(JsonMembers.below(in.value(0), in.elements(1)))),
            strict(
                    Theme.DOCUMENT,
                    "JSONB_EXTRACT_PATH(document JSON, key STRING, ...) JSON",
                    "the value at a path",
                    in -> Jsonb.whole(JsonMembers.below(in.value(0), in.from(1))),
                    "JSON_EXTRACT_PATH"),
            strict(
                    Theme.DOCUMENT,
                    "JSONB_EXTRACT_PATH_TEXT(document JSON, key STRING, ...) STRING",
                    "the same as text",
                    in -> JsonMembers.text(JsonMembers.below(in.value(0), in.from(1))),
                    "JSON_EXTRACT_PATH_TEXT"),
            strict(
                    Theme.DOCUMENT,
                    "JSONB_CONTAINS(document JSON, part JSON) BOOLEAN",
                    "`@>`: whether it has all members and elements of the part",
                    in -> JsonMembers.contains(in.value(0), in.value(1), in)),
            strict(
                    Theme.DOCUMENT,
                    "JSONB_CONTAINED(part JSON, document JSON) BOOLEAN",
                    "`<@`: the reverse",
                    in -> JsonMembers.contains(in.value(1), in.value(0), in)),
            strict(
                    Theme.DOCUMENT,
                    "JSONB_EXISTS(document JSON, key STRING) BOOLEAN",
                    "`?`: whether it has the key, or that string as an element",
                    in -> AttributeValue.of(JsonMembers.keyTest(in.value(0)).test(in.value(1)))),
            strict(
                    Theme.DOCUMENT,
                    "JSONB_EXISTS_ANY(document JSON, keys LIST) BOOLEAN",
                    "`?|`: whether it has one of the keys",
                    in -> AttributeValue.of(in.elements(1).stream().anyMatch(JsonMembers.keyTest(in.value(0))))),
            strict(
                    Theme.DOCUMENT,
                    "JSONB_EXISTS_ALL(document JSON, keys LIST) BOOLEAN",
                    "`?&`: whether it has all keys",
                    in -> AttributeValue.of(
                            in.elements(1).stream().filter(Truth::isKnown).allMatch(JsonMembers.keyTest(in.value(0))))),
            strict(
                    Theme.DOCUMENT,
                    "JSONB_PATH_EXISTS(document JSON, path STRING) BOOLEAN",
                    "whether the path reaches a value",
                    in -> AttributeValue.of(JsonPath.matches(in).findAny().isPresent())),
            strict(
                    Theme.DOCUMENT,
                    "JSONB_PATH_QUERY_ARRAY(document JSON, path STRING) JSON",
                    "the values that the path reaches",
                    in -> AttributeValue.of(JsonPath.matches(in).toList())),
            strict(
                    Theme.DOCUMENT,
                    "JSONB_HASH_EXTENDED(document JSON, seed NUMBER) BIGINT",
                    "a number that is equal for equal documents, and differs from PostgreSQL's",
                    in -> AttributeValue.of(ByteBuffer.wrap(Digests.sha256()
                                    .digest((ValueJson.of(in.value(1)) + " " + ValueJson.of(in.value(0)))
                                            .getBytes(StandardCharsets.UTF_8)))
                            .getLong())),
            strict(
                    Theme.DOCUMENT,
                    "JSONB_TYPEOF(document JSON) STRING",
                    "object, array, string, number, boolean or null",
                    in -> AttributeValue.of(JsonMembers.kind(in.value(0))),
                    "JSON_TYPEOF"),
            strict(
                    Theme.DOCUMENT,
                    "JSONB_ARRAY_LENGTH(document JSON) INTEGER",
                    "how many elements; an error if it is no array",
                    in -> AttributeValue.of(JsonMembers.array(in.value(0)).size())),
            strict(
                    Theme.DOCUMENT,
                    "JSONB_SET(document JSON, keys LIST, value JSON [, create BOOLEAN]) JSON",
                    "with the value at a path; adds the last key unless create is false",
                    JsonEdit::set),
            strict(
                    Theme.DOCUMENT,
                    "JSONB_INSERT(document JSON, keys LIST, value JSON [, after BOOLEAN]) JSON",
                    "with a new member, or a new element before or after a path",
                    JsonEdit::insert),
            lenient(
                    Theme.DOCUMENT,
                    "JSONB_PUT(document JSON, value JSON, key STRING|NUMBER, ...) JSON",
                    "with the value at a path; adds every step that is absent",
                    SubscriptWrites::member),
            strict(
                    Theme.DOCUMENT,
                    "JSONB_DELETE(document JSON, key STRING|NUMBER|LIST) JSON",
                    "`-`: without a key, several keys, or the element at a place",
                    JsonEdit::delete),
            strict(
                    Theme.DOCUMENT,
                    "JSONB_DELETE_PATH(document JSON, keys LIST) JSON",
                    "`#-`: without the value at a path",
                    JsonEdit::deletePath),
            strict(
                    Theme.DOCUMENT,
                    "JSONB_STRIP_NULLS(document JSON) JSON",
                    "without the members that are null, at every depth",
                    in -> JsonConstructors.withoutNulls(in.value(0)),
                    "JSON_STRIP_NULLS"),
            strict(
                    Theme.DOCUMENT,
                    "JSONB_PRETTY(document JSON) STRING",
                    "its text in indented lines",
                    in -> CodePoints.of(JsonMembers.pretty(in.value(0), "\n"))),
            strict(
                    Theme.DOCUMENT,
                    "TO_JSONB(value ANY) JSON",
                    "a value, an array or the row of a table as JSON",
                    in -> Jsonb.whole(JsonConstructors.member(in.value(0))),
                    "ROW_TO_JSON",
                    "ARRAY_TO_JSON"),
            lenient(
                    Theme.DOCUMENT,
                    "JSONB_BUILD_OBJECT([key ANY, value ANY, ...]) JSON",
                    "an object of keys and values by turns",
                    in -> JsonConstructors.object(in.from(0))),
            lenient(
                    Theme.DOCUMENT,
                    "JSONB_BUILD_ARRAY([value ANY, ...]) JSON",
                    "an array of the values",
                    in -> JsonConstructors.member(Elements.list(in.from(0)))),
            strict(
                    Theme.DOCUMENT,
                    "JSONB_OBJECT(keys LIST [, texts LIST]) JSON",
                    "an object of keys and values: by turns, in pairs, or in two arrays",
                    JsonConstructors::ofArrays));

    private JsonFunctions() {}
}
