package io.partita.planner.values.function.number;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.SqlType;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A new value for each row: a UUID of version 4, or a number from 0 to below 1. */
public record RandomValue(boolean isNumber, Supplier<UUID> source) implements ScalarFunction {
    /** The names in PostgreSQL, H2 and MySQL. */
    private static final Set<String> OF_UUIDS = Set.of("GEN_RANDOM_UUID", "UUID_GENERATE_V4", "RANDOM_UUID", "UUID");

    private static final Set<String> OF_NUMBERS = Set.of("RANDOM", "RAND");
    private static final int DIGITS = 15;
    private static final long BOUND = 1_000_000_000_000_000L;

    /** The text of a {@code Signature} for each name. */
    public static Stream<String> signatures() {
        return Stream.of(
                        OF_UUIDS.stream().map(name -> name + "() STRING"),
                        OF_NUMBERS.stream().map(name -> name + "() DOUBLE"),
                        Stream.of(RandomBytes.NAME + "(count INTEGER) BINARY"))
                .flatMap(Function.identity());
    }

    /** The function of a name in capitals, or null. */
    public static @Nullable RandomValue find(String name, Supplier<UUID> source) {
        return OF_NUMBERS.contains(name) || OF_UUIDS.contains(name)
                ? new RandomValue(OF_NUMBERS.contains(name), source)
                : null;
    }

    /** Whether a name in any case is that of the random number. */
    public static boolean isOfNumbers(String name) {
        return OF_NUMBERS.contains(name.toUpperCase(Locale.ROOT));
    }

    @Override
    public String symbol() {
        return isNumber ? "RANDOM" : "GEN_RANDOM_UUID";
    }

    @Override
    public String toString() {
        return symbol();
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
        return isNumber ? SqlType.NUMBER : SqlType.STRING;
    }

    @Override
    public AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        UUID drawn = source.get();
        return isNumber
                ? AttributeValue.of(BigDecimal.valueOf(Math.floorMod(drawn.getLeastSignificantBits(), BOUND), DIGITS))
                : AttributeValue.of(drawn.toString());
    }
}
