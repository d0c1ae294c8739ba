package io.partita.planner.values.function.number;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Conversions;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.SqlType;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;

/** GEN_RANDOM_BYTES of pgcrypto. Its bytes come from the source of random UUIDs, and are as hard to guess. */
public record RandomBytes(Supplier<UUID> source) implements ScalarFunction {
    public static final String NAME = "GEN_RANDOM_BYTES";
    private static final int MOST = 1_024;

    @Override
    public String symbol() {
        return NAME;
    }

    @Override
    public String toString() {
        return NAME;
    }

    @Override
    public boolean isDeterministic() {
        return false;
    }

    @Override
    public boolean isVolatile() {
        return true;
    }

    @Override
    public SqlType resultType() {
        return SqlType.BINARY;
    }

    @Override
    public AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        AttributeValue given = operands.get(0).evaluate(row, arguments);
        if (!Truth.isKnown(given)) {
            return AttributeValue.nullValue();
        }
        int count = ((AttributeValue.NumberValue) Conversions.convert(given, SqlType.INTEGER, arguments))
                .value()
                .intValue();
        if (count < 1 || count > MOST) {
            throw new QueryException(QueryErrorCode.INVALID_VALUE, NAME + " gives 1 to " + MOST + " bytes");
        }
        ByteBuffer bytes = ByteBuffer.allocate(count + Long.BYTES);
        while (bytes.position() < count) {
            // The version and the variant of a UUID lie between these two parts.
            UUID drawn = source.get();
            bytes.putInt((int) (drawn.getMostSignificantBits() >>> Integer.SIZE))
                    .putInt((int) drawn.getLeastSignificantBits());
        }
        return AttributeValue.of(Arrays.copyOf(bytes.array(), count));
    }
}
