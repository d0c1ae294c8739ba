package io.partita.planner.catalog.column;

import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Condition.HasType;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.ListValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Moments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.TextReadings;
import io.partita.planner.values.expression.TimeValues;
import io.partita.planner.values.form.TimeForm;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.session.Execution.Warning;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueJson;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the form in which an application stores an attribute. A grid sends numbers, booleans, bytes and documents back as
 * text, and SQL computes times as text. Such text takes the type of the value that it replaces, or else the type that
 * metadata shows. As a function, it converts its operand for a new row.
 *
 * @param name of the attribute or path, for messages
 * @param shown the declared or sampled type of the column
 * @param leavesOutNull whether assigning NULL removes the attribute
 * @param example a number in the unit of the times that the sample shows, or null
 */
public record StoredForm(
        String name,
        SqlType shown,
        Origin origin,
        boolean leavesOutNull,
        @Nullable AttributeValue example) implements ScalarFunction {
    public StoredForm(String name, SqlType shown, Origin origin) {
        this(name, shown, origin, false, null);
    }

    /** Text with a leading zero or a plus is a code or a phone number. */
    private static final Pattern CODE = Pattern.compile("\\+|0\\d");

    private static final List<AttributeType> SCALARS = List.of(AttributeType.N, AttributeType.BOOL, AttributeType.B);
    private static final List<AttributeType> ARRAYS =
            List.of(AttributeType.L, AttributeType.SS, AttributeType.NS, AttributeType.BS);

    /** Where written text comes from. */
    public enum Origin {
        /** A literal or parameter, which may spell a value of any type. */
        UNTYPED,
        /** An expression of the type DATE or TIMESTAMP. */
        TIME,
        /** Such a time for the attribute by which items expire. It becomes seconds since 1970. */
        EXPIRY,
        /** An attribute or a function of text. It stays text, unless it is JSON that replaces a document. */
        TEXT,
        /** JSON for an item of an application. Its arrays and strings stand for the sets and binaries that they replace. */
        JSON,
        /** A column of an entity view with the type BOOLEAN. */
        FLAG,
        /** A cast, which stays as it is. */
        CAST
    }

    @Override
    public boolean isImplicit() {
        return true;
    }

    @Override
    public String symbol() {
        return "as_" + shown.name().toLowerCase(Locale.ROOT);
    }

    @Override
    public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        AttributeValue value = operands.get(0).evaluate(row, arguments);
        return value instanceof StringValue text
                ? replacing(text, null, arguments)
                : value != null && standsForSet(value) ? asSet(value, arguments) : value;
    }

    /** Whether a value is a list for an attribute in which the sample shows sets. Arrays are the only collections of SQL and JDBC. */
    public boolean standsForSet(AttributeValue value) {
        return value.type() == AttributeType.L && showsSets() && origin != Origin.CAST;
    }

    public boolean showsSets() {
        return shown.stored() != null && shown.stored() != AttributeType.L && ARRAYS.contains(shown.stored());
    }

    /** Returns null for an empty list. */
    public @Nullable AttributeValue asSet(AttributeValue list, Arguments arguments) {
        AttributeValue distinct = AttributeValue.of(
                ((ListValue) list).elements().stream().distinct().toList());
        return document(
                new StringValue(ValueJson.of(distinct)), Objects.requireNonNull(shown.stored()), null, arguments);
    }

    /** Whether text would change the type of the column without being meant to. */
    public boolean showsOtherThanText() {
        return !keepsText() && shown.stored() != null && shown.stored() != AttributeType.S;
    }

    /** The conditions under which the stored value would make {@link #replacing} return something else than the text. */
    public List<Condition> convertsIf(StringValue text, Path path) {
        List<Condition> conditions = new ArrayList<>();
        AttributeType document = keepsText() ? null : JsonColumnValue.outermost(text.value());
        if (document != null) {
            conditions.addAll(isShownAs(document, path));
        } else if (isTime(text)) {
            conditions.addAll(TimeForm.differsIf(text, path));
            if (isOfTime() && TimeValues.isInstant(text)) {
                conditions.add(TimeForm.isLocal(path));
            }
        } else {
            for (AttributeType type : SCALARS) {
                if (scalar(text, type) != null) {
                    conditions.add(new HasType(path, type));
                }
            }
        }

        return conditions;
    }

    /** The conditions under which JSON shows the stored value as a map, or as a list. */
    public static List<Condition> isShownAs(AttributeType document, Path path) {
        return (document == AttributeType.M ? List.of(document) : ARRAYS)
                .stream().<Condition>map(type -> new HasType(path, type)).toList();
    }

    /**
     * The value to store for text in an undeclared attribute.
     *
     * @param before the stored value, or null
     * @return null if the attribute is removed, because a set cannot be empty
     * @throws QueryException INVALID_TEXT if the text is malformed JSON for a document
     */
    public @Nullable AttributeValue replacing(StringValue text, @Nullable AttributeValue before, Arguments arguments) {
        AttributeValue known = before == null || before.type() == AttributeType.NULL ? null : before;
        AttributeType type = known == null ? shown.stored() : known.type();
        if (type == null || keepsText()) {
            return text;
        } else if ((type == AttributeType.M || ARRAYS.contains(type)) && resemblesJson(text.value())) {
            return document(text, type, known, arguments);
        } else if (known != null && isTime(text) && (isOfTime() || TimeForm.isEvident(text, known))) {
            return required(TimeForm.like(TimeForm.ofKind(text, known, arguments), known, name, arguments), type);
        } else if (known == null && example != null && isTime(text)) {
            return TimeForm.like(text, example, name, arguments);
        } else if (origin == Origin.EXPIRY && isTime(text)) {
            return AttributeValue.of(Moments.instant(text, arguments, name).getEpochSecond());
        }
        AttributeValue scalar = scalar(text, type);
        if (scalar != null
                && known == null
                && type != AttributeType.B
                && !ValueJson.of(scalar).equalsIgnoreCase(text.value())) {
            warn(
                    "the sample shows \"" + name + "\" as a " + type.words()
                            + ", so text for it loses its spelling; CAST(… AS VARCHAR) keeps it",
                    arguments);
        }
        if (scalar == null && known == null && type != AttributeType.S && !isOfTime()) {
            // It replaces nothing, and an attribute may serve several kinds of item.
            warn(otherType(text, type), arguments);
            return text;
        }
        return required(Objects.requireNonNullElse(scalar, text), type);
    }

    private AttributeValue required(AttributeValue value, AttributeType expected) {
        if (value instanceof StringValue text && expected != AttributeType.S) {
            throw new QueryException(QueryErrorCode.TYPE_MISMATCH, otherType(text, expected));
        }
        return value;
    }

    private String otherType(StringValue text, AttributeType expected) {
        return "\"" + name + "\" is a " + expected.words() + ", and the statement has text for it; "
                + (expected == AttributeType.N && isTime(text)
                        ? "UNIX_TIMESTAMP(…) gives seconds since 1970"
                        : "write CAST(… AS VARCHAR) if that is intended");
    }

    private static void warn(String message, Arguments arguments) {
        if (arguments.execution() != null) {
            arguments.execution().warn(new Warning(Warning.OTHER_TYPE, message));
        }
    }

    public boolean isOfTime() {
        return origin == Origin.TIME || origin == Origin.EXPIRY;
    }

    private boolean keepsText() {
        return origin == Origin.CAST || origin == Origin.JSON;
    }

    private boolean isTime(StringValue text) {
        return (isOfTime() || origin == Origin.UNTYPED) && TimeForm.isTime(text);
    }

    /** The number, boolean or bytes that {@code getString} spells so, or null. */
    public @Nullable AttributeValue scalar(StringValue text, @Nullable AttributeType type) {
        if (origin != Origin.UNTYPED || type == null) {
            return null;
        }
        String spelt = text.value().strip();
        return switch (type) {
            case N ->
                spelt.isEmpty()
                                || Character.isLetter(spelt.charAt(0))
                                || CODE.matcher(spelt).lookingAt()
                        ? null
                        : TextReadings.number(spelt);
            case BOOL -> TextReadings.bool(spelt);
            case B -> {
                String digits = spelt.startsWith("\\x") ? spelt.substring(2) : spelt;
                yield digits.length() % 2 == 0 && digits.chars().allMatch(HexFormat::isHexDigit)
                        ? AttributeValue.of(HexFormat.of().parseHex(digits))
                        : null;
            }
            default -> null;
        };
    }

    private static boolean resemblesJson(String text) {
        String stripped = text.strip();
        return JsonColumnValue.outermost(stripped) != null
                || (stripped.startsWith("\"") && (stripped.endsWith("}") || stripped.endsWith("]")));
    }

    private @Nullable AttributeValue document(
            StringValue text, AttributeType type, @Nullable AttributeValue before, Arguments arguments) {
        try {
            boolean isSet = type != AttributeType.M && type != AttributeType.L;
            if (isSet
                    && ValueJson.parse(text.value()) instanceof ListValue list
                    && list.elements().isEmpty()) {
                return null;
            }
            AttributeValue kept = before == null ? text : JsonColumnValue.like(text, before);
            return kept.type() == type ? kept : JsonColumnValue.read(text.value(), SqlType.of(type), arguments);
        } catch (QueryException unfit) {
            throw QueryException.of(
                    QueryErrorCode.INVALID_TEXT,
                    "\"" + name + "\" is a " + type.words() + ", and the text is not the JSON of one: "
                            + unfit.getMessage() + "; correct it, or store text with CAST(… AS VARCHAR)",
                    unfit);
        }
    }
}
