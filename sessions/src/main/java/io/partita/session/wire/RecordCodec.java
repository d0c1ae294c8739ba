package io.partita.session.wire;

import io.partita.engine.api.item.AttributeValue;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/**
 * The bytes of a tree of records, derived from their declarations: the components in order, and a number for the case of an enum or a
 * sealed type. So a new option or a new fact about a column reaches the other side without code. The bytes name no class, and every
 * record is made by its constructor. Safe to share between threads.
 */
final class RecordCodec<T> {
    private record Part(BiConsumer<MessageWriter, Object> writer, Function<MessageReader, Object> reader) {}

    private final Class<T> root;
    private final boolean takesNulls;
    private final Map<Type, Part> parts = new HashMap<>();
    private final StringBuilder shape = new StringBuilder(MessageWriter.TYPES.toString());
    private final Part whole;
    private int recurringTypes;

    /**
     * @param takesNulls whether a component of a record may be null
     * @param recurring the immutable types whose values are sent only if they are not among the {@link RecentParts}
     */
    RecordCodec(Class<T> root, boolean takesNulls, Class<?>... recurring) {
        this.root = root;
        this.takesNulls = takesNulls;
        leaf(boolean.class, MessageWriter::flag, in -> in.bytes.readFlag());
        leaf(int.class, (out, number) -> out.bytes.writeSigned(number), in -> in.bytes.readSignedInt());
        parts.put(Integer.class, parts.get(int.class));
        leaf(long.class, (out, number) -> out.bytes.writeSigned(number), in -> in.bytes.readSignedLong());
        parts.put(Long.class, parts.get(long.class));
        leaf(
                double.class,
                (out, number) -> out.bytes.writeVariable(Double.doubleToLongBits(number)),
                in -> Double.longBitsToDouble(in.bytes.readVariableLong()));
        leaf(String.class, MessageWriter::text, MessageReader::text);
        leaf(
                Duration.class,
                (out, time) -> out.bytes.writeSigned(time.toNanos()),
                in -> Duration.ofNanos(in.bytes.readSignedLong()));
        leaf(ZoneId.class, (out, zone) -> out.text(zone.getId()), in -> ZoneId.of(in.text()));
        leaf(AttributeValue.class, MessageWriter::value, MessageReader::value);
        for (Class<?> type : recurring) {
            parts.put(type, recurring(part(type), recurringTypes++));
        }
        this.whole = part(root);
    }

    /** A text that differs if the bytes of two builds mean different things. */
    String shape() {
        return shape.toString();
    }

    RecentParts recentParts(int maxMessageBytes) {
        return new RecentParts(recurringTypes, maxMessageBytes);
    }

    byte[] write(T message, RecentParts recent) {
        MessageWriter out = new MessageWriter(recent);
        try {
            whole.writer.accept(out, message);
            recent.keep(out.bytes.length());
            return out.bytes.toByteArray();
        } finally {
            recent.endMessage();
        }
    }

    T read(byte[] body, RecentParts recent, IntConsumer elements) {
        MessageReader in = new MessageReader(body, recent, elements);
        try {
            T message = root.cast(whole.reader.apply(in));
            in.bytes.checkEnd();
            recent.keep(body.length);
            return message;
        } catch (IllegalArgumentException | ArithmeticException | DateTimeException invalid) {
            throw in.bytes.corrupt("a value in it is not valid");
        } finally {
            recent.endMessage();
        }
    }

    @SuppressWarnings("unchecked") // Class.cast refuses the box of a primitive type.
    private <L> void leaf(Class<L> type, BiConsumer<MessageWriter, L> writer, Function<MessageReader, L> reader) {
        parts.put(type, new Part((out, value) -> writer.accept(out, (L) value), reader::apply));
    }

    private Part part(Type type) {
        shape.append(type.getTypeName()).append(' ');
        if (!parts.containsKey(type)) {
            // A type that contains itself finds this entry, which leads to the finished one.
            parts.put(
                    type,
                    new Part(
                            (out, value) -> parts.get(type).writer.accept(out, value),
                            in -> parts.get(type).reader.apply(in)));
            parts.put(type, derived(type));
        }
        return parts.get(type);
    }

    private Part derived(Type type) {
        if (type instanceof ParameterizedType list && list.getRawType() == List.class) {
            if (list.getActualTypeArguments()[0] == AttributeValue.class) {
                return new Part((out, row) -> out.values((List<?>) row), MessageReader::values);
            }
            Part element = part(list.getActualTypeArguments()[0]);
            return new Part(
                    (out, value) -> out.all((List<?>) value, each -> element.writer.accept(out, each)),
                    in -> in.all(() -> element.reader.apply(in)));
        } else if (type instanceof ParameterizedType map && map.getRawType() == Map.class) {
            return ofMap(part(map.getActualTypeArguments()[0]), part(map.getActualTypeArguments()[1]));
        } else if (type instanceof Class<?> plain && plain.isEnum()) {
            List<?> constants = List.of(plain.getEnumConstants());
            shape.append(constants);
            return new Part(
                    (out, value) -> out.bytes.writeVariable(constants.indexOf(value)),
                    in -> constants.get(in.choice(constants.size())));
        } else if (type instanceof Class<?> plain && plain.isSealed()) {
            return ofCases(Stream.of(plain.getPermittedSubclasses())
                    .sorted(Comparator.comparing(Class::getName))
                    .toList());
        } else if (type instanceof Class<?> plain && plain.isRecord()) {
            return ofRecord(plain);
        }
        throw new IllegalStateException("a message cannot hold " + type + "; make it a record, or add a leaf for it");
    }

    private static Part recurring(Part whole, int type) {
        return new Part(
                (out, value) -> {
                    int slot = out.recent.slotFor(type, value);
                    boolean isNew = !Objects.equals(value, out.recent.get(type, slot));
                    out.bytes.writeVariable(slot);
                    out.flag(isNew);
                    if (isNew) {
                        whole.writer.accept(out, value);
                        out.recent.put(type, slot, value);
                    }
                },
                in -> {
                    int slot = in.choice(RecentParts.SLOTS);
                    boolean isNew = in.bytes.readFlag();
                    Object value = isNew ? whole.reader.apply(in) : in.recent.get(type, slot);
                    if (value == null) {
                        throw in.bytes.corrupt("it names a part that was never sent");
                    } else if (isNew) {
                        in.recent.put(type, slot, value);
                    }
                    return value;
                });
    }

    private static Part ofMap(Part keys, Part values) {
        return new Part(
                (out, map) -> out.all(((Map<?, ?>) map).entrySet(), entry -> {
                    keys.writer.accept(out, entry.getKey());
                    values.writer.accept(out, entry.getValue());
                }),
                in -> in.map(() -> keys.reader.apply(in), () -> values.reader.apply(in)));
    }

    private Part ofCases(List<Class<?>> types) {
        List<Part> cases = types.stream().map(this::part).toList();
        return new Part(
                (out, value) -> {
                    int choice = 0;
                    while (!types.get(choice).isInstance(value)) {
                        choice++;
                    }
                    out.bytes.writeVariable(choice);
                    cases.get(choice).writer.accept(out, value);
                },
                in -> cases.get(in.choice(cases.size())).reader.apply(in));
    }

    private Part ofRecord(Class<?> type) {
        RecordComponent[] declared = type.getRecordComponents();
        Part[] components = Stream.of(declared).map(this::ofComponent).toArray(Part[]::new);
        shape.append(';');
        Constructor<?> constructor = reflect(() -> type.getConstructor(
                Stream.of(declared).map(RecordComponent::getType).toArray(Class<?>[]::new)));
        // This spares each call the check of access.
        constructor.setAccessible(true);
        return new Part(
                (out, value) -> {
                    for (Part component : components) {
                        component.writer.accept(out, value);
                    }
                },
                in -> {
                    Object[] arguments = new Object[components.length];
                    for (int i = 0; i < arguments.length; i++) {
                        arguments[i] = components[i].reader.apply(in);
                    }
                    return reflect(() -> constructor.newInstance(arguments));
                });
    }

    /** Its writer takes the record, and its reader gives the component. */
    private Part ofComponent(RecordComponent component) {
        shape.append(component.getName()).append(':');
        Part part = part(component.getGenericType());
        Method accessor = component.getAccessor();
        accessor.setAccessible(true);
        boolean isOptional = takesNulls && !component.getType().isPrimitive();
        return new Part(
                (out, owner) -> {
                    Object value = reflect(() -> accessor.invoke(owner));
                    if (isOptional) {
                        out.flag(value != null);
                    }
                    if (!isOptional || value != null) {
                        part.writer.accept(out, value);
                    }
                },
                in -> !isOptional || in.bytes.readFlag() ? part.reader.apply(in) : null);
    }

    private interface Reflection<R> {
        R call() throws ReflectiveOperationException;
    }

    private static <R> R reflect(Reflection<R> reflection) {
        try {
            return reflection.call();
        } catch (ReflectiveOperationException refused) {
            throw new IllegalArgumentException(refused);
        }
    }
}
