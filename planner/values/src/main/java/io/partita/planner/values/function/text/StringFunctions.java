package io.partita.planner.values.function.text;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.scope.Databases;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.function.declaration.CodePoints;
import io.partita.planner.values.function.declaration.Concatenation;
import io.partita.planner.values.function.declaration.LibraryFunction;
import io.partita.planner.values.function.declaration.LibraryFunction.Body;
import io.partita.planner.values.function.declaration.NamedFunction;
import io.partita.planner.values.function.declaration.Signature;
import io.partita.planner.values.function.declaration.Theme;
import io.partita.planner.values.function.pattern.Patterns;
import io.partita.planner.values.function.time.Templates;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;

/** Strings. Lengths and places are counted in characters (code points), places from 1. */
public final class StringFunctions {
    public static final List<NamedFunction> ALL = List.of(
            total(
                    "UPPER(text STRING) STRING",
                    "the text in upper case",
                    in -> CodePoints.of(in.text(0).toUpperCase(Locale.ROOT)),
                    "UCASE"),
            total(
                    "LOWER(text STRING) STRING",
                    "the text in lower case",
                    in -> CodePoints.of(in.text(0).toLowerCase(Locale.ROOT)),
                    "LCASE"),
            strict(
                    "INITCAP(text STRING) STRING",
                    "each word with a capital",
                    in -> CodePoints.of(Letters.capitalized(in.text(0)))),
            total(
                    "CHAR_LENGTH(text STRING) BIGINT",
                    "the number of characters",
                    in -> AttributeValue.of(CodePoints.length(in.text(0))),
                    "CHARACTER_LENGTH",
                    "LENGTH",
                    "LEN"),
            strict(
                    "OCTET_LENGTH(value STRING|BINARY) BIGINT",
                    "how many bytes, of a string in UTF-8",
                    in -> AttributeValue.of(Letters.bytes(in.value(0)))),
            strict(
                    "BIT_LENGTH(value STRING|BINARY) BIGINT",
                    "eight times OCTET_LENGTH",
                    in -> AttributeValue.of(8 * Letters.bytes(in.value(0)))),
            strict(
                    "SUBSTRING(text STRING, start NUMBER|STRING [, length NUMBER]) STRING",
                    "from a place on, or what a regular expression finds; also SUBSTRING(text FROM start FOR length)",
                    Slices::substring,
                    "SUBSTR",
                    "MID"),
            strict(
                    "UNSHARD(key STRING, shards NUMBER [, separator STRING]) STRING",
                    "the key without its trailing shard number, from 0 to shards - 1; NULL if it has none",
                    Shards::unshard),
            strict(
                    "LEFT(text STRING, length NUMBER) STRING",
                    "the first characters; all but the last ones if length is negative",
                    Slices::left),
            strict(
                    "RIGHT(text STRING, length NUMBER) STRING",
                    "the last characters; all but the first ones if length is negative",
                    Slices::right),
            strict(
                    "INSERT(text STRING, start NUMBER, length NUMBER, other STRING) STRING",
                    "with another text in the place of some characters",
                    Slices::insert),
            strict(
                    "OVERLAY(text STRING, other STRING, start NUMBER [, length NUMBER]) STRING",
                    "with another text over some characters, also OVERLAY(text PLACING other FROM start FOR length)",
                    Slices::overlay),
            strict(
                    "TO_CHAR(value NUMBER|STRING, pattern STRING) STRING",
                    "a number as by '999,990.00', or a date or time as by 'YYYY-MM-DD HH24:MI'",
                    Templates::filled),
            strict(
                    "SPLIT_PART(text STRING, separator STRING, part NUMBER) STRING",
                    "a part between separators, counted from 1, or from the end if negative",
                    Slices::part),
            total(
                    "TRIM(text STRING [, characters STRING]) STRING",
                    "the text without outer spaces, or without those characters; also TRIM(BOTH characters FROM text)",
                    in -> Trims.trim(in, true, true),
                    "BTRIM"),
            total(
                    "LTRIM(text STRING [, characters STRING]) STRING",
                    "the text without leading spaces, or these characters",
                    in -> Trims.trim(in, true, false)),
            total(
                    "RTRIM(text STRING [, characters STRING]) STRING",
                    "the text without trailing spaces, or these characters",
                    in -> Trims.trim(in, false, true)),
            strict(
                    "LPAD(text STRING, length NUMBER [, fill STRING]) STRING",
                    "the text padded on the left, or truncated, to the length",
                    in -> Padding.pad(in, true)),
            strict(
                    "RPAD(text STRING, length NUMBER [, fill STRING]) STRING",
                    "the text padded on the right, or truncated, to the length",
                    in -> Padding.pad(in, false)),
            strict(
                    "REPEAT(text STRING, times NUMBER) STRING",
                    "the text repeated that many times",
                    in -> Padding.repeated(in.text(0), in.integer(1))),
            strict("SPACE(times NUMBER) STRING", "that many spaces", in -> Padding.repeated(" ", in.integer(0))),
            NamedFunction.free(
                    Theme.STRING,
                    "CONCAT(text STRING|NUMBER|BOOLEAN, ...) STRING",
                    "the concatenation of those that are not NULL; text || other is NULL if one is",
                    Concatenation::concatenated),
            NamedFunction.free(
                    Theme.STRING,
                    "CONCAT_WS(separator STRING, text STRING|NUMBER|BOOLEAN, ...) STRING",
                    "those that are not NULL, with a separator between them",
                    Concatenation::joined),
            strict(
                    "REPLACE(text STRING, part STRING [, other STRING]) STRING",
                    "with another text in the place of each part",
                    Letters::replace),
            strict(
                    "TRANSLATE(text STRING, characters STRING, others STRING) STRING",
                    "with each character replaced by the one at its place, or left out",
                    Letters::translate),
            strict("MD5(value STRING|BINARY) STRING", "its MD5 hash in 32 hexadecimal digits", BinaryFunctions::md5),
            strict(
                    "NORMALIZE(text STRING [, form STRING]) STRING",
                    "the text in Unicode's form NFC, or in NFD, NFKC or NFKD",
                    Letters::normalized),
            strict(
                    "REVERSE(text STRING) STRING",
                    "the characters in reverse order",
                    in -> CodePoints.of(new StringBuilder(in.text(0)).reverse().toString())),
            strict(
                    "POSITION(part STRING, text STRING) BIGINT",
                    "where the part begins, or 0; also POSITION(part IN text)",
                    in -> Searches.position(in.text(1), in.text(0), 1)),
            strict(
                    "LOCATE(part STRING, text STRING [, start NUMBER]) BIGINT",
                    "where the part begins, from a place on, or 0",
                    in -> Searches.position(in.text(1), in.text(0), in.integer(2, 1)),
                    "CHARINDEX"),
            strict(
                    "INSTR(text STRING, part STRING) BIGINT",
                    "where the part begins, or 0",
                    in -> Searches.position(in.text(0), in.text(1), 1),
                    "STRPOS"),
            total(
                    "STARTS_WITH(text STRING, prefix STRING) BOOLEAN",
                    "whether the text starts with the prefix",
                    in -> AttributeValue.of(in.text(0).startsWith(in.text(1)))),
            strict(
                    "ENDS_WITH(text STRING, suffix STRING) BOOLEAN",
                    "whether the text ends with the suffix",
                    in -> AttributeValue.of(in.text(0).endsWith(in.text(1)))),
            operator(
                    "BEGINS_WITH(value STRING|BINARY, prefix STRING|BINARY) BOOLEAN",
                    "whether the value starts with the prefix, as in DynamoDB",
                    ScalarFunctions.BEGINS_WITH),
            strict(
                    "REGEXP_LIKE(text STRING, pattern STRING [, flags STRING]) BOOLEAN",
                    "whether a regular expression (RE2) is found in it; flags are of i, c, m, n, s",
                    Patterns::like),
            strict(
                    "REGEXP_REPLACE(text STRING, pattern STRING, other STRING [, flags STRING]) STRING",
                    "with another text in the place of what a regular expression finds first, or of all with the flag"
                            + " g; \\1 or $1 stands for a group, \\& for the match",
                    Patterns::replace),
            strict(
                    "VERSION() STRING",
                    "the name and version of the product that executes the statement",
                    in -> ServerFacts.VERSION),
            NamedFunction.operator(
                    Theme.STRING,
                    "CURRENT_USER() STRING",
                    "the property user of the connection, or empty text",
                    SessionUser.CURRENT_USER,
                    "SESSION_USER"),
            strict(
                    "CURRENT_DATABASE() STRING",
                    "the name of the database",
                    in -> AttributeValue.of(Databases.DEFAULT),
                    "CURRENT_CATALOG"),
            strict(
                    "CURRENT_SETTING(name STRING [, optional BOOLEAN]) STRING",
                    "a setting of SHOW ALL; NULL for an unknown one that is optional",
                    ServerFacts::setting),
            strict(
                    "PG_BACKEND_PID() INTEGER",
                    "the number of the session in a server or gateway, else 0",
                    ServerFacts::backend),
            strict("CURRENT_SCHEMA() STRING", "always public", in -> AttributeValue.of("public")),
            strict(
                    "CURRENT_TIMEZONE() STRING",
                    "the time zone of the session, also SHOW TIME ZONE",
                    in -> AttributeValue.of(
                            in.timeZone().equals(ZoneOffset.UTC)
                                    ? "UTC"
                                    : in.timeZone().getId())),
            strict(
                    "REGEXP_SUBSTR(text STRING, pattern STRING) STRING",
                    "what a regular expression finds first, or NULL",
                    Patterns::first),
            strict(
                    "REGEXP_MATCH(text STRING, pattern STRING [, flags STRING]) LIST",
                    "the groups of the first match, or NULL",
                    Patterns::groups),
            strict(
                    "REGEXP_ALL_MATCHES(text STRING, pattern STRING [, flags STRING]) LIST",
                    "the rows of REGEXP_MATCHES as a list",
                    Patterns::matches),
            strict(
                    "REGEXP_SPLIT_TO_ARRAY(text STRING, pattern STRING [, flags STRING]) LIST",
                    "the pieces between the matches",
                    Patterns::split),
            strict(
                    "SIMILAR_TO(text STRING, pattern STRING [, escape STRING]) BOOLEAN",
                    "whether a regular expression with % and _ matches all of it, also text SIMILAR TO pattern",
                    Patterns::similar),
            strict(
                    "ASCII(text STRING) BIGINT",
                    "the code point of the first character, or 0",
                    in -> AttributeValue.of(
                            in.text(0).isEmpty() ? 0 : in.text(0).codePointAt(0)),
                    "UNICODE"),
            strict(
                    "CHR(code NUMBER) STRING",
                    "the character of a code point",
                    in -> Letters.character(in.integer(0)),
                    "CHAR"),
            strict(
                    "HEX(value STRING|BINARY) STRING",
                    "its bytes as hexadecimal digits",
                    in -> CodePoints.of(Letters.hex(in.value(0)))),
            strict(
                    "TO_HEX(value STRING|BINARY|NUMBER) STRING",
                    "a whole number in small hexadecimal digits; otherwise as HEX",
                    in -> CodePoints.of(
                            in.value(0) instanceof AttributeValue.NumberValue number
                                    ? BinaryFunctions.hexOf(number.value())
                                    : Letters.hex(in.value(0)))));

    private StringFunctions() {}

    /** A strict function that fails for no text. */
    private static NamedFunction total(String signature, String description, Body body, String... aliases) {
        Signature read = Signature.of(signature);
        return new NamedFunction(
                Theme.STRING,
                read,
                List.of(aliases),
                description,
                LibraryFunction.strict(read, body).total());
    }

    private static NamedFunction strict(String signature, String description, Body body, String... aliases) {
        return NamedFunction.strict(Theme.STRING, signature, description, body, aliases);
    }

    private static NamedFunction operator(
            String signature, String description, ScalarFunctions operator, String... aliases) {
        return NamedFunction.operator(Theme.STRING, signature, description, operator, aliases);
    }
}
