package io.partita.pgwire.query;

import io.partita.engine.api.item.AttributeValue;
import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.metadata.DescribedTypes;
import io.partita.jdbc.statement.BoundParameters;
import io.partita.parser.script.ScriptReader;
import io.partita.pgwire.frame.ClientMessage;
import io.partita.pgwire.frame.Outbox;
import io.partita.pgwire.frame.ServerMessage;
import io.partita.pgwire.frame.WireError;
import io.partita.pgwire.value.ParameterValues;
import io.partita.pgwire.value.WireType;
import io.partita.planner.plans.Plan;
import io.partita.planner.queries.memory.HeapSize;
import io.partita.planner.statements.PreparedQuery;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.type.ParameterDescription;
import io.partita.planner.values.type.PostgresqlType;
import io.partita.planner.values.type.SqlType;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The parameters of a statement. Each has the type that the client declares, or else the one that its place expects. */
final class StatementParameters {
    private static final Pattern QUANTIFIED = Pattern.compile("(?i)(?:ANY|SOME|ALL)\\s*+\\(\\s*+\\$(\\d{1,5})");
    private static final Pattern TIME_OF_JDBC =
            Pattern.compile("\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d(\\.\\d+)?[-+]\\d\\d(:\\d\\d)?");

    private final List<ParameterDescription> uses;
    private final boolean isOfWrite;
    private final Set<Integer> quantified = new HashSet<>();
    private final List<WireType> types = new ArrayList<>();
    private final BitSet declared = new BitSet();
    private final Map<Integer, Integer> foreignOids = new HashMap<>();
    private final Map<Integer, SqlType> plannedTypes = new HashMap<>();

    StatementParameters(@Nullable PreparedQuery query, List<Integer> oids, DescribedTypes described) {
        this.uses = query == null ? List.of() : query.parameters();
        this.isOfWrite = query != null && !(query.lastPlan() instanceof Plan.Reading);
        if (!uses.isEmpty() && uses.stream().anyMatch(ParameterDescription::spreads)) {
            QUANTIFIED
                    .matcher(query.source().text())
                    .results()
                    .forEach(found -> quantified.add(Integer.valueOf(found.group(1))));
        }
        for (int i = 0; i < Math.max(uses.size(), oids.size()); i++) {
            int oid = i < oids.size() ? oids.get(i) : 0;
            WireType given = WireType.of(oid);
            declared.set(i, given != null);
            types.add(given != null ? given : i < uses.size() ? expected(query, i, described) : WireType.TEXT);
            if (given != null && i < uses.size() && !given.isArray()) {
                tellPlanner(i, given.sqlType());
            } else if (given == null && oid != 0 && oid != WireType.UNKNOWN_OID) {
                foreignOids.put(i, oid);
            }
        }
    }

    /** The planner gives the type of the elements for both {@code IN ($1)} and {@code = ANY ($1)}. */
    private WireType expected(PreparedQuery query, int index, DescribedTypes described) {
        WireType type = WireType.named(
                isSuggested(index)
                        ? uses.get(index).suggested()
                        : described.of(query.lastPlan(), uses.get(index)).name());
        return uses.get(index).spreads() && quantified.contains(index + 1) ? type.array() : type;
    }

    /** A value does not show that it is a time, or that it may have a fraction. */
    private void tellPlanner(int index, SqlType type) {
        ParameterDescription use = uses.get(index);
        if (use.attribute() == null && (type == SqlType.NUMBER || type == SqlType.DOUBLE)) {
            plannedTypes.put(index, type);
        } else if ((use.type() == SqlType.ANY || use.type() == SqlType.STRING)
                && (type == SqlType.DATE || type.isTimestamp())) {
            plannedTypes.put(index, type.general());
        } else if (use.type() == SqlType.STRING && use.attribute() == null && type == SqlType.BINARY) {
            plannedTypes.put(index, type);
        }
    }

    /** The query with a cast around each declared parameter that no column gives a type, so that expressions have PostgreSQL's types. */
    PreparedQuery typed(PreparedQuery query, ClientSession session) {
        Map<String, String> casts = new HashMap<>();
        for (int i = declared.nextSetBit(0); i >= 0 && i < uses.size(); i = declared.nextSetBit(i + 1)) {
            ParameterDescription use = uses.get(i);
            WireType type = types.get(i);
            if (use.attribute() == null
                    && !use.spreads()
                    && (use.type() == SqlType.ANY
                            || use.type() == SqlType.NUMBER
                            || (use.type() == SqlType.LIST && type.isArray()))
                    && (type.isArray() || type.sqlType() != SqlType.STRING)) {
                casts.put("$" + (i + 1), "CAST($" + (i + 1) + " AS " + type.base() + (type.isArray() ? "[])" : ")"));
            }
        }
        try {
            return casts.isEmpty()
                    ? query
                    : session.prepare(ScriptReader.replace(query.source().text(), casts));
        } catch (QueryException noPlaceForCast) {
            return query;
        }
    }

    List<String> typeNames() {
        return types.stream().map(WireType::name).toList();
    }

    int count() {
        return types.size();
    }

    Map<Integer, SqlType> plannedTypes() {
        return plannedTypes;
    }

    void describe(Outbox out) {
        out.begin(ServerMessage.PARAMETER_DESCRIPTION).int16(types.size());
        for (int i = 0; i < types.size(); i++) {
            out.int32(foreignOids.getOrDefault(i, types.get(i).oid()));
        }
        out.end();
    }

    /** Reads the formats and values of a Bind. */
    List<@Nullable AttributeValue> bind(ClientMessage message, @Nullable PreparedQuery query, Execution execution)
            throws SQLException {
        FormatCodes formats = FormatCodes.read(message);
        int count = message.int16();
        formats.requireFor(count);
        if (count != types.size()) {
            throw WireError.PROTOCOL_VIOLATION.of(
                    "Bind has " + count + " parameters, and the statement takes " + types.size());
        }
        ParameterValues values = new ParameterValues(Arguments.of(List.of(), Instant.now(), execution));
        BoundParameters bound = query == null ? null : new BoundParameters(query);
        for (int i = 0; i < count; i++) {
            byte[] bytes = message.value();
            if (bound != null && i < uses.size()) {
                AttributeValue value = bytes == null ? null : read(i, bytes, formats.isBinary(i), values);
                execution.checkRunning();
                if (execution.hold(HeapSize.of(value)) > execution.options().maxIntermediateBytes()) {
                    throw WireError.LIMIT_EXCEEDED.of(
                            "the parameters do not fit into the memory of a statement; send fewer at a time");
                }
                bound.set(i + 1, value, null);
                noteTime(i, value);
            }
        }
        return bound == null ? List.of() : bound.snapshot(execution.options().maxIntermediateBytes());
    }

    /** PostgreSQL's JDBC driver declares no type for a time. Beside an attribute without one, only its spelling shows that it is no text. */
    private void noteTime(int index, @Nullable AttributeValue value) {
        ParameterDescription use = uses.get(index);
        if (!declared.get(index) && use.type() == SqlType.ANY) {
            Matcher time = TIME_OF_JDBC.matcher(value instanceof AttributeValue.StringValue text ? text.value() : "");
            plannedTypes.compute(index, (same, old) -> time.matches() ? SqlType.TIMESTAMP : null);
        }
    }

    private AttributeValue read(int index, byte[] bytes, boolean isBinary, ParameterValues values) throws SQLException {
        try {
            if (isBinary && foreignOids.containsKey(index)) {
                WireType declaredType = WireType.declared(foreignOids.get(index));
                if (declaredType == null) {
                    throw WireError.NOT_SUPPORTED.of(
                            "the type " + foreignOids.get(index) + " has no binary format here; send it as text");
                }
                // The value goes the way of its text, which the place of the parameter converts.
                return read(index, values.text(bytes, declaredType).getBytes(StandardCharsets.UTF_8), false, values);
            }
            // The statement knows more of the elements of an undeclared array, and also takes JSON for a list.
            boolean staysText = !isBinary
                    && !declared.get(index)
                    && (types.get(index).isArray()
                            || (isSuggested(index) && types.get(index).sqlType() != SqlType.BOOLEAN));
            AttributeValue value = values.read(bytes, staysText ? WireType.TEXT : types.get(index), isBinary);
            if (isRounded(index, value)) {
                throw WireError.BAD_TEXT.of("a number with a fraction is no value of the type "
                        + types.get(index).name() + "; round it, or cast the parameter to numeric");
            }
            return value;
        } catch (SQLException unfit) {
            throw SqlErrors.within("parameter $" + (index + 1), unfit);
        }
    }

    /** Whether a fraction is given for a column of whole numbers. */
    private boolean isRounded(int index, AttributeValue value) {
        SqlType type = types.get(index).sqlType();
        return (type == SqlType.INTEGER || type == SqlType.BIGINT)
                && isOfWrite
                && uses.get(index).attribute() != null
                && value instanceof AttributeValue.NumberValue number
                && number.value().stripTrailingZeros().scale() > 0;
    }

    private boolean isSuggested(int index) {
        ParameterDescription use = uses.get(index);
        return use.suggested() != null
                && use.attribute() == null
                && (use.type() == SqlType.ANY
                        || use.type() == SqlType.LIST
                        || (use.type() == SqlType.BIGINT && use.suggested().equals(PostgresqlType.INT4.typeName()))
                        || use.suggested().equals(PostgresqlType.UUID.typeName()));
    }
}
