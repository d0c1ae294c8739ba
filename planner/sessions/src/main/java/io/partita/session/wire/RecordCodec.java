package io.partita.session.wire;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The bytes of a tree of records in one revision of a {@link Layout}: the components in order, and a number for the case
 * of an enum or a sealed type. The bytes name no class, and every record is made by its constructor. Safe to share
 * between threads.
 */
final class RecordCodec<T> {
    enum Kind {
        /** A request is refused if the revision lacks a component that it sets, because the server would ignore that. */
        REQUEST,
        /** Only a reply may have components that are null. */
        REPLY,
        REPORT
    }

    private record Part(BiConsumer<MessageWriter, Object> writer, Function<MessageReader, Object> reader) {}

    private final Layout layout;
    private final int revision;
    private final Class<T> root;
    private final Kind kind;
    private final Map<Type, Part> parts = new HashMap<>();
    private final Part whole;
    private int recurringTypes;

    /** @param recurring the immutable types whose values are sent only if they are not among the {@link RecentParts} */
    RecordCodec(Layout layout, int revision, Class<T> root, Kind kind, Class<?>... recurring) {
        this.layout = layout;
        this.revision = revision;
        this.root = root;
        this.kind = kind;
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
            return ofEnum(plain);
        } else if (type instanceof Class<?> plain && plain.isSealed()) {
            return ofCases(plain);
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

    private Part ofEnum(Class<?> type) {
        Map<String, ?> declared = byName(type.getEnumConstants(), constant -> ((Enum<?>) constant).name());
        List<Object> constants = new ArrayList<>();
        Map<Object, Integer> numbers = new HashMap<>();
        for (Layout.Member member : layout.members(type, declared.keySet())) {
            Object constant = declared.get(member.name());
            if (has(member)) {
                numbers.put(constant, constants.size());
                constants.add(constant);
            } else {
                numbers.put(constant, numbers.get(member.substitute()));
            }
        }
        return new Part(
                (out, value) -> {
                    Integer number = numbers.get(value);
                    if (number == null) {
                        throw tooNew(value);
                    }
                    out.bytes.writeVariable(number);
                },
                in -> constants.get(in.choice(constants.size())));
    }

    private Part ofCases(Class<?> type) {
        Map<String, Class<?>> declared = byName(type.getPermittedSubclasses(), Class::getSimpleName);
        List<Class<?>> types = layout.members(type, declared.keySet()).stream()
                .filter(this::has)
                .<Class<?>>map(member -> declared.get(member.name()))
                .toList();
        List<Part> cases = types.stream().map(this::part).toList();
        return new Part(
                (out, value) -> {
                    int choice = types.indexOf(value.getClass());
                    if (choice < 0) {
                        throw tooNew(value.getClass().getSimpleName());
                    }
                    out.bytes.writeVariable(choice);
                    cases.get(choice).writer.accept(out, value);
                },
                in -> cases.get(in.choice(cases.size())).reader.apply(in));
    }

    private Part ofRecord(Class<?> type) {
        RecordComponent[] declared = type.getRecordComponents();
        List<String> names = Stream.of(declared).map(RecordComponent::getName).toList();
        List<Layout.Member> members = layout.members(type, Set.copyOf(names));
        int[] positions = members.stream()
                .mapToInt(member -> names.indexOf(member.declared()))
                .toArray();
        Part[] components = new Part[positions.length];
        Arrays.setAll(components, i -> ofComponent(declared[positions[i]], members.get(i)));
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
                        arguments[positions[i]] = components[i].reader.apply(in);
                    }
                    return reflect(() -> constructor.newInstance(arguments));
                });
    }

    /** Its writer takes the record, and its reader gives the component. */
    private Part ofComponent(RecordComponent component, Layout.Member member) {
        Method accessor = component.getAccessor();
        accessor.setAccessible(true);
        if (!has(member)) {
            return implied(accessor, member);
        }
        Part part = member.form() == null ? part(component.getGenericType()) : converted(member.form());
        boolean isOptional = kind == Kind.REPLY && !component.getType().isPrimitive();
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

    private Part converted(Layout.Form form) {
        Part part = part(form.type());
        return new Part(
                (out, value) -> part.writer.accept(out, form.sent().apply(value)),
                in -> form.received().apply(part.reader.apply(in)));
    }

    /** A component of a later revision has no bytes. */
    private Part implied(Method accessor, Layout.Member member) {
        return new Part(
                (out, owner) -> {
                    if (kind == Kind.REQUEST
                            && !Objects.equals(reflect(() -> accessor.invoke(owner)), member.substitute())) {
                        throw tooNew(member.name());
                    }
                },
                in -> member.substitute());
    }

    private boolean has(Layout.Member member) {
        return member.since() <= revision;
    }

    private QueryException tooNew(Object member) {
        return new QueryException(
                QueryErrorCode.NOT_SUPPORTED,
                "the " + (kind == Kind.REQUEST ? "server" : "driver") + " is of an older release, whose sessions lack "
                        + member + "; upgrade it, or connect with execution=driver");
    }

    private static <M> Map<String, M> byName(M[] members, Function<M, String> name) {
        return Stream.of(members).collect(Collectors.toMap(name, member -> member));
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
