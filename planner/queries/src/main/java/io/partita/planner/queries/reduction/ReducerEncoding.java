package io.partita.planner.queries.reduction;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.api.encoding.ValueEncoding;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.reduction.Reducer;
import io.partita.engine.api.reduction.ReducerProvider;
import io.partita.planner.plans.AggregateCall;
import io.partita.planner.plans.RowNode.SortTerm;
import io.partita.planner.queries.reduction.PagePlan.AllRows;
import io.partita.planner.queries.reduction.PagePlan.Computing;
import io.partita.planner.queries.reduction.PagePlan.DistinctRows;
import io.partita.planner.queries.reduction.PagePlan.FirstRows;
import io.partita.planner.queries.reduction.PagePlan.GroupStates;
import io.partita.planner.queries.reduction.PagePlan.Keeping;
import io.partita.planner.queries.reduction.PagePlan.RowStep;
import io.partita.planner.queries.reduction.PagePlan.Summary;
import io.partita.planner.values.aggregate.AggregateFunction;
import io.partita.planner.values.expression.Scalar;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reducers as bytes. They are never stored. A release that changes the format, a function or the state of an aggregate
 * raises the version, and engines of other versions then decline.
 *
 * <pre>
 * version      1 byte
 * session      time zone, seconds and nanoseconds of the statement's time
 * steps        their number, and for each whether it computes, and its scalars
 * summary      a kind, and what that kind has
 * arguments    their number, and for each slot that is read its number and its value
 * </pre>
 */
public final class ReducerEncoding implements ReducerProvider {
    /** It rises when the layout changes, or the meaning of a function in it. */
    private static final int VERSION = 4;

    private static final int MAX_SLOT = 1 << 16;

    private static final int ALL_ROWS = 1;
    private static final int DISTINCT_ROWS = 2;
    private static final int FIRST_ROWS = 3;
    private static final int GROUP_STATES = 4;

    /** @throws io.partita.engine.api.error.StoreException VALIDATION if it has a join, or a value that no item may hold */
    static byte[] encode(PlanReducer reducer) {
        ByteWriter writer = new ByteWriter(256);
        writer.writeByte(VERSION);

        writer.writeString(reducer.zone().getId());
        Instant now = reducer.now();
        writer.writeSigned(now.getEpochSecond());
        writer.writeVariable(now.getNano());
        writer.writeVariable(reducer.plan().steps().size());
        for (RowStep step : reducer.plan().steps()) {
            writer.writeByte(step instanceof Computing ? 1 : 0);
            if (step instanceof Keeping keeping) {
                ScalarEncoding.write(writer, keeping.predicate());
            } else if (step instanceof Computing computing) {
                ScalarEncoding.writeAll(writer, computing.outputs());
            } else {
                throw StoreException.validation("The rows of a join do not travel");
            }
        }
        write(writer, reducer.plan().summary());
        Set<Integer> slots = new TreeSet<>();
        reducer.plan().scalars().forEach(scalar -> addSlots(scalar, slots));
        writer.writeVariable(slots.size());
        for (int slot : slots) {
            writer.writeVariable(slot);
            ValueEncoding.write(
                    writer, Objects.requireNonNullElse(reducer.values().get(slot), AttributeValue.nullValue()));
        }
        return writer.toByteArray();
    }

    private static void addSlots(Scalar scalar, Set<Integer> slots) {
        if (scalar instanceof Scalar.Argument argument) {
            slots.add(argument.slot());
        } else if (scalar instanceof Scalar.Call call) {
            call.operands().forEach(operand -> addSlots(operand, slots));
        }
    }

    private static void write(ByteWriter writer, Summary summary) {
        if (summary instanceof FirstRows first) {
            writer.writeByte(FIRST_ROWS);
            writer.writeVariable(first.terms().size());
            for (SortTerm term : first.terms()) {
                ScalarEncoding.write(writer, term.value());
                writer.writeByte(term.ascending() ? 1 : 0);
                writer.writeByte(term.nullsFirst() ? 1 : 0);
            }
            writer.writeVariable(first.count());
        } else if (summary instanceof GroupStates groups) {
            writer.writeByte(GROUP_STATES);
            ScalarEncoding.writeAll(writer, groups.keys());
            writer.writeVariable(groups.calls().size());
            for (AggregateCall call : groups.calls()) {
                writer.writeString(call.function().name());
                ScalarEncoding.writeAll(writer, call.operands());
                writer.writeByte(call.distinct() ? 1 : 0);
                writer.writeByte(call.filter() == null ? 0 : 1);
                Stream.ofNullable(call.filter()).forEach(filter -> ScalarEncoding.write(writer, filter));
            }
        } else {
            writer.writeByte(summary instanceof AllRows ? ALL_ROWS : DISTINCT_ROWS);
        }
    }

    @Override
    public @Nullable Reducer decode(byte[] encoded) {
        try {
            return read(new ByteReader(encoded, 0, encoded.length, "A reducer"));
        } catch (StoreException | IllegalArgumentException | DateTimeException | ArithmeticException unknown) {
            return null;
        }
    }

    private static PlanReducer read(ByteReader reader) {
        int version = reader.readByte();
        if (version != VERSION) {
            throw reader.corrupt("it has another version");
        }

        ZoneId zone = ZoneId.of(reader.readString());
        Instant now = Instant.ofEpochSecond(reader.readSignedLong(), reader.readVariableInt());
        List<RowStep> steps = reader.readList(step ->
                step.readFlag() ? new Computing(ScalarEncoding.readAll(step)) : new Keeping(ScalarEncoding.read(step)));
        PagePlan plan = new PagePlan(steps, readSummary(reader));
        List<@Nullable AttributeValue> values = new ArrayList<>();
        for (int left = reader.readCount(); left > 0; left--) {
            int slot = reader.readVariableInt();
            if (slot > MAX_SLOT) {
                throw reader.corrupt("it reads the argument " + slot);
            }
            values.addAll(Collections.nCopies(slot - values.size(), null));
            values.add(ValueEncoding.read(reader));
        }
        reader.checkEnd();
        return new PlanReducer(plan, values, now, zone, InstantSource.system());
    }

    private static Summary readSummary(ByteReader reader) {
        int kind = reader.readByte();
        return switch (kind) {
            case ALL_ROWS -> new AllRows();
            case DISTINCT_ROWS -> new DistinctRows();
            case FIRST_ROWS ->
                new FirstRows(
                        reader.readList(
                                term -> new SortTerm(ScalarEncoding.read(term), term.readFlag(), term.readFlag())),
                        reader.readVariableInt());
            case GROUP_STATES ->
                new GroupStates(ScalarEncoding.readAll(reader), reader.readList(ReducerEncoding::readCall));
            default -> throw reader.corrupt("its summary is of the kind " + kind);
        };
    }

    private static AggregateCall readCall(ByteReader reader) {
        return new AggregateCall(
                AggregateFunction.valueOf(reader.readString()),
                ScalarEncoding.readAll(reader),
                reader.readFlag(),
                reader.readFlag() ? ScalarEncoding.read(reader) : null,
                List.of());
    }
}
