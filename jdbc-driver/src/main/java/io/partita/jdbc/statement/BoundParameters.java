package io.partita.jdbc.statement;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.engine.api.item.ItemSize;
import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.error.SqlState;
import io.partita.jdbc.value.DocumentText;
import io.partita.jdbc.value.StoredTimes;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.plans.Plan;
import io.partita.planner.statements.PreparedQuery;
import io.partita.planner.values.dialect.RequiredType;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.ParameterDescription;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.TypeFamily;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Calendar;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The values that the parameters of a statement have so far. */
public final class BoundParameters {
    /** Functions, conversions and requests copy a value many times, so it gets this part of what a statement may hold. */
    private static final int SHARE = 16;

    private static final long ALWAYS_ALLOWED_BYTES = 4L << 20;

    private final List<ParameterDescription> descriptions;
    private final @Nullable AttributeValue[] values;
    private final boolean[] given;
    private final boolean followsPostgresql;
    private final BitSet displaced = new BitSet();
    private final BitSet displacedInBatch = new BitSet();
    private Map<Integer, SqlType> times = Map.of();

    public BoundParameters(PreparedQuery query) {
        this.followsPostgresql = query.source().options().dialect().has(Meaning.TYPED_NUMBERS);
        this.descriptions = query.parameters();
        this.values = new AttributeValue[descriptions.size()];
        this.given = new boolean[descriptions.size()];
    }

    /**
     * Binds a value. Text for a document is read as the JSON that {@code getString} gives of one, if it is that.
     *
     * @param index from 1
     * @param value null for SQL NULL
     * @param source the object that the value was made of, whose class may decide the type of the parameter
     * @throws SQLException 07009 if there is no such parameter
     */
    public void set(int index, @Nullable AttributeValue value, @Nullable Object source) throws SQLException {
        if (index < 1 || index > values.length) {
            throw SqlErrors.of(
                    SqlState.NO_SUCH_INDEX,
                    values.length == 0
                            ? "the statement has no parameters"
                            : "there is no parameter " + index + "; there are " + values.length);
        }
        ParameterDescription use = descriptions.get(index - 1);
        SqlType expected = use.type();
        if (source instanceof BigDecimal
                && use.attribute() == null
                && use.conversion() instanceof RequiredType required
                && required.family() == TypeFamily.BOOLEAN) {
            throw SqlErrors.within("parameter " + index, SqlErrors.of(required.refusal(TypeFamily.NUMBER)));
        } else if (expected == SqlType.TIMESTAMPTZ && source instanceof Timestamp moment) {
            // Its local time may be that of a calendar, or one that occurs twice.
            values[index - 1] = AttributeValue.of(StoredTimes.of(moment.toInstant()));
        } else {
            values[index - 1] =
                    value instanceof StringValue text && !use.keepsText() ? DocumentText.read(text, expected) : value;
        }
        given[index - 1] = true;
        displaced.clear(index - 1);
        if (value != null && (source != null || !times.isEmpty())) {
            noteTime(index - 1, source);
        }
    }

    /** Notes whether the local time that a parameter has just got of a timestamp names another moment in the session. */
    public void checkMoment(int index, Timestamp moment, ZoneId session) {
        ParameterDescription use = descriptions.get(index - 1);
        if (use.attribute() == null
                && use.type() != SqlType.TIMESTAMPTZ
                && values[index - 1] instanceof StringValue local
                && !local.value().endsWith("Z")) {
            ZonedDateTime shown = moment.toInstant().atZone(session);
            displaced.set(
                    index - 1,
                    !shown.equals(shown.withEarlierOffsetAtOverlap())
                            || !local.value().equals(StoredTimes.of(shown.toLocalDateTime())));
        }
    }

    /** Notes that the values have become an entry of a batch. */
    public void noteEntry(boolean isFirst) {
        if (isFirst) {
            displacedInBatch.clear();
        }
        displacedInBatch.or(displaced);
    }

    /** Warns of a local time that names another moment, if the statement may make an instant of it. */
    public void warnOfLostMoments(Plan plan, boolean isBatch, Execution execution) {
        BitSet lost = isBatch ? displacedInBatch : displaced;
        if (!lost.isEmpty()
                && plan instanceof Plan.Writing writing
                && writing.write().table().columns().stream()
                        .map(Column::name)
                        .anyMatch(writing.write().table()::holdsInstants)) {
            execution.warn(new Execution.Warning(
                    Execution.Warning.OTHER_TYPE,
                    "parameter " + (lost.nextSetBit(0) + 1)
                            + " is bound as a local time, which names another moment in the time zone of the session;"
                            + " if it is meant for a TIMESTAMPTZ column, write CAST(? AS TIMESTAMPTZ)"));
        }
    }

    /** Only a parameter beside text or an undeclared attribute needs its own type, and a number that stands by itself. */
    private void noteTime(int position, @Nullable Object source) {
        SqlType type = ownType(descriptions.get(position), source);
        if (type != times.get(position)) {
            Map<Integer, SqlType> changed = new HashMap<>(times);
            changed.compute(position, (key, before) -> type);
            times = Map.copyOf(changed);
        }
    }

    private @Nullable SqlType ownType(ParameterDescription use, @Nullable Object source) {
        SqlType expected = use.type();
        if (source instanceof Number number) {
            return numberType(use, number);
        } else if (source instanceof byte[]) {
            return followsPostgresql && expected == SqlType.STRING && use.attribute() == null ? SqlType.BINARY : null;
        }
        boolean mayBeTime = expected == SqlType.ANY
                || expected == SqlType.STRING
                || (expected.stored() == AttributeType.N && use.attribute() == null);
        return mayBeTime ? timeType(source) : null;
    }

    /** A number that no column gives a type has that of its class. An operand of arithmetic counts as an integer anyway. */
    private @Nullable SqlType numberType(ParameterDescription use, Number source) {
        if (!followsPostgresql || use.attribute() != null || use.spreads()) {
            return null;
        } else if (source instanceof Double || source instanceof Float) {
            return SqlType.DOUBLE;
        } else if (source instanceof BigDecimal) {
            return SqlType.NUMBER;
        } else if (use.type() != SqlType.ANY) {
            return null;
        }
        boolean isInteger = source instanceof Integer || source instanceof Short || source instanceof Byte;
        return isInteger ? SqlType.INTEGER : source instanceof Long ? SqlType.BIGINT : null;
    }

    private static @Nullable SqlType timeType(@Nullable Object source) {
        if (source instanceof String || source instanceof Number) {
            // The test for an interface below is slow when it fails.
            return null;
        } else if (source instanceof java.sql.Date || source instanceof LocalDate) {
            return SqlType.DATE;
        }
        boolean isTimestamp = source instanceof TemporalAccessor time
                ? time instanceof LocalDateTime || time.isSupported(ChronoField.INSTANT_SECONDS)
                : source instanceof Calendar
                        || (source instanceof java.util.Date && !(source instanceof java.sql.Time));
        return isTimestamp ? SqlType.TIMESTAMP : null;
    }

    /** The parameters, by index from 0, that were last bound as dates or timestamps. */
    public Map<Integer, SqlType> times() {
        return times;
    }

    public void clear() {
        Arrays.fill(values, null);
        Arrays.fill(given, false);
    }

    /**
     * The values, which later ones do not change.
     *
     * @throws SQLException 07001 naming the first parameter without a value, 22001 the first that is too large
     */
    public List<@Nullable AttributeValue> snapshot(long maxIntermediateBytes) throws SQLException {
        for (int i = 0; i < given.length; i++) {
            if (!given[i]) {
                throw SqlErrors.of(
                        SqlState.PARAMETER_NOT_SET,
                        "parameter " + (i + 1) + " of " + given.length + " has no value; setNull binds NULL");
            }
            requireFits(i, Math.max(ALWAYS_ALLOWED_BYTES, maxIntermediateBytes / SHARE));
        }
        return values.length == 0 ? Collections.emptyList() : Arrays.asList(values.clone());
    }

    private void requireFits(int position, long most) throws SQLException {
        AttributeValue value = values[position];
        // A char has at most three bytes.
        if (value == null
                || (value instanceof StringValue text && 3L * text.value().length() <= most)) {
            return;
        }
        long bytes;
        try {
            bytes = Integer.toUnsignedLong(ItemSize.of(value));
        } catch (StackOverflowError tooDeep) {
            throw SqlErrors.of(tooDeep);
        }
        if (bytes > most) {
            throw SqlErrors.of(
                    SqlState.TEXT_TOO_LONG,
                    "parameter " + (position + 1) + " has " + bytes + " bytes; an item holds 400 KB, and a parameter "
                            + most + " bytes. Shorten it, or raise maxIntermediateBytes to " + SHARE
                            + " times its size");
        }
    }
}
