package io.partita.planner.queries.reduction;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.api.encoding.PathEncoding;
import io.partita.engine.api.encoding.ValueEncoding;
import io.partita.planner.catalog.column.ColumnConversion;
import io.partita.planner.catalog.names.OtherAttributes;
import io.partita.planner.values.aggregate.TimeExtreme;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.SourceName;
import io.partita.planner.values.type.SqlType;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Portable scalars as bytes: a kind, and what that kind has. Constants of enums travel by name. */
final class ScalarEncoding {
    /** Bounds the stack of the decoder and of the evaluation. */
    private static final int MAX_DEPTH = 64;

    private static final int CONSTANT = 1;
    private static final int MISSING = 2;
    private static final int ARGUMENT = 3;
    private static final int ATTRIBUTE = 4;
    private static final int COLUMN = 5;
    private static final int NOW = 6;
    private static final int WHOLE_ITEM = 7;
    private static final int CALL = 8;
    private static final int SOURCE_NAME = 9;
    private static final int TIME_EXTREME = 10;
    private static final int OTHER_ATTRIBUTES = 11;
    private static final int CONVERSION = 12;

    private ScalarEncoding() {}

    static void writeAll(ByteWriter writer, List<Scalar> scalars) {
        writer.writeVariable(scalars.size());
        scalars.forEach(scalar -> write(writer, scalar));
    }

    static void write(ByteWriter writer, Scalar scalar) {
        if (scalar instanceof Scalar.Constant constant) {
            writer.writeByte(CONSTANT);
            ValueEncoding.write(writer, constant.value());
            writer.writeString(constant.type() == null ? "" : constant.type().name());
        } else if (scalar instanceof Scalar.Missing) {
            writer.writeByte(MISSING);
        } else if (scalar instanceof Scalar.Argument argument) {
            writer.writeByte(ARGUMENT);
            writer.writeVariable(argument.slot());
            writer.writeByte(argument.spread() ? 1 : 0);
        } else if (scalar instanceof Scalar.Attribute attribute) {
            writer.writeByte(ATTRIBUTE);
            PathEncoding.write(writer, attribute.path());
        } else if (scalar instanceof Scalar.Column column) {
            writer.writeByte(COLUMN);
            writer.writeVariable(column.index());
        } else if (scalar instanceof Scalar.Now now) {
            writer.writeByte(NOW);
            writer.writeString(now.type().name());
            writer.writeByte(now.digits());
        } else if (scalar instanceof Scalar.WholeItem) {
            writer.writeByte(WHOLE_ITEM);
        } else if (scalar instanceof Scalar.Call call) {
            write(writer, call.function());
            writeAll(writer, call.operands());
        } else {
            throw new IllegalArgumentException("not portable: " + scalar);
        }
    }

    private static void write(ByteWriter writer, ScalarFunction function) {
        if (function instanceof SourceName) {
            // Only warnings use the name, and the engine gives none.
            writer.writeByte(SOURCE_NAME);
        } else if (function instanceof TimeExtreme extreme) {
            writer.writeByte(TIME_EXTREME);
            writer.writeByte(extreme.greatest() ? 1 : 0);
            writer.writeString(extreme.resultType().name());
        } else if (function instanceof ColumnConversion conversion) {
            writer.writeByte(CONVERSION);
            writer.writeString(conversion.resultType().name());
            writer.writeString(conversion.declared());
        } else if (function instanceof OtherAttributes others) {
            writer.writeByte(OTHER_ATTRIBUTES);
            writer.writeVariable(others.shown().size());
            others.shown().stream().sorted().forEach(writer::writeString);
        } else {
            writer.writeByte(CALL);
            writer.writeString(Objects.requireNonNull(PortableFunctions.name(function)));
        }
    }

    static List<Scalar> readAll(ByteReader reader) {
        return reader.readList(ScalarEncoding::read);
    }

    static Scalar read(ByteReader reader) {
        return read(reader, 0);
    }

    private static Scalar read(ByteReader reader, int depth) {
        if (depth > MAX_DEPTH) {
            throw reader.corrupt("an expression in it is nested deeper than " + MAX_DEPTH);
        }
        int kind = reader.readByte();
        return switch (kind) {
            case CONSTANT -> new Scalar.Constant(ValueEncoding.read(reader), type(reader.readString()));
            case MISSING -> new Scalar.Missing();
            case ARGUMENT -> new Scalar.Argument(reader.readVariableInt(), reader.readFlag());
            case ATTRIBUTE -> new Scalar.Attribute(PathEncoding.read(reader));
            case COLUMN -> new Scalar.Column(reader.readVariableInt());
            case NOW -> new Scalar.Now(SqlType.valueOf(reader.readString()), reader.readByte());
            case WHOLE_ITEM -> new Scalar.WholeItem();
            default -> new Scalar.Call(function(reader, kind), reader.readList(operand -> read(operand, depth + 1)));
        };
    }

    private static @Nullable SqlType type(String name) {
        return name.isEmpty() ? null : SqlType.valueOf(name);
    }

    private static ScalarFunction function(ByteReader reader, int kind) {
        ScalarFunction function = switch (kind) {
            case CALL -> PortableFunctions.find(reader.readString());
            case SOURCE_NAME -> new SourceName("");
            case TIME_EXTREME -> new TimeExtreme(reader.readFlag(), SqlType.valueOf(reader.readString()));
            case CONVERSION -> new ColumnConversion("value", SqlType.valueOf(reader.readString()), reader.readString());
            case OTHER_ATTRIBUTES -> new OtherAttributes(Set.copyOf(reader.readList(ByteReader::readString)));
            default -> null;
        };
        if (function == null) {
            throw reader.corrupt("it has an unknown function");
        }
        return function;
    }
}
