package io.partita.planner.optimizer.compile;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.system.SystemTable;
import io.partita.parser.script.MaskedText;
import io.partita.planner.catalog.CatalogWitness;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.UsedDefinitions;
import io.partita.planner.catalog.column.ColumnRule;
import io.partita.planner.catalog.column.ColumnRules;
import io.partita.planner.catalog.names.SampleDependency;
import io.partita.planner.catalog.table.CollectionSizes;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.function.declaration.LibraryFunction;
import io.partita.planner.values.session.SessionOptions;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * A compiled statement with holes where it refers to its database. A plan is a graph of records, so filling the holes builds the records above them
 * again, and all others are shared. A statement with an object of any unknown class has no pattern. Immutable.
 */
final class PlanPattern {
    /** The database and session that a statement is made for. */
    record Target(SqlCatalog catalog, SessionOptions options, Map<String, SqlTable> tables) {}

    /** Makes one object from a target and from parts. A part is a shared object, or an earlier step. */
    private record Step(int place, List<Object> parts, BiFunction<Target, Object[], Object> making) {}

    /** Each step comes after its parts, and the last one makes the statement. */
    private final List<Step> steps;

    private PlanPattern(List<Step> steps) {
        this.steps = steps;
    }

    /** Returns null if the statement cannot leave its database. */
    static @Nullable PlanPattern of(CompiledStatement statement, CatalogWitness witness) {
        Reader reader = new Reader(witness);
        Object unused = reader.read(statement);
        return reader.isBound ? null : new PlanPattern(reader.steps);
    }

    CompiledStatement make(Target target) {
        Object[] made = new Object[steps.size()];
        for (Step step : steps) {
            Object[] parts = step.parts().toArray();
            for (int place = 0; place < parts.length; place++) {
                if (parts[place] instanceof Step earlier) {
                    parts[place] = made[earlier.place()];
                }
            }
            made[step.place()] = step.making().apply(target, parts);
        }
        return (CompiledStatement) made[made.length - 1];
    }

    private static final class Reader {
        private final CatalogWitness witness;
        private final List<Step> steps = new ArrayList<>();

        /** A node that two others share stays one node. */
        private final IdentityHashMap<Object, Object> known = new IdentityHashMap<>();

        private boolean isBound;

        Reader(CatalogWitness witness) {
            this.witness = witness;
        }

        /** Returns the value itself if all databases can share it, and otherwise its step. */
        @Nullable
        Object read(@Nullable Object value) {
            if (value == null || isBound || isShared(value)) {
                return value;
            }
            Object part = known.get(value);
            if (part == null) {
                part = readOnce(value);
                known.put(value, part);
            }
            return part;
        }

        private static boolean isShared(Object value) {
            return (value instanceof String name && !name.contains(SystemTable.GUARDS))
                    || value instanceof Enum
                    || value instanceof Boolean
                    || value instanceof Number
                    || value instanceof AttributeValue
                    || value instanceof LibraryFunction
                    || value instanceof ColumnRule
                    || value instanceof ColumnRules
                    || value instanceof MaskedText
                    || value instanceof TemporalAccessor
                    || value instanceof TemporalAmount
                    || SampleDependency.NONE.equals(value);
        }

        private Object readOnce(Object value) {
            if (value instanceof SqlTable table) {
                isBound = !witness.hasGiven(table);
                return step(new Object[] {table.name(), table.collections()}, PlanPattern::table);
            } else if (value instanceof SqlCatalog) {
                return step(new Object[0], (target, none) -> target.catalog());
            } else if (value instanceof SessionOptions) {
                return step(new Object[0], (target, none) -> target.options());
            } else if (value instanceof UsedDefinitions used) {
                return step(
                        readAll(used.ofTables()),
                        (target, parts) -> UsedDefinitions.of(target.catalog(), (UsedDefinitions.OfTables) parts[0]));
            } else if (value instanceof PlanVariants variants) {
                return step(
                        readAll(variants.origin()),
                        (target, origin) -> new PlanVariants((PlanVariants.Origin) origin[0]));
            } else if (value instanceof Record) {
                RecordClass type = RecordClass.OF.get(value.getClass());
                return composed(value, type.partsOf(value), (target, parts) -> type.make(parts));
            } else if (value instanceof List<?> list) {
                return composed(
                        value, list.toArray(), (target, parts) -> Collections.unmodifiableList(Arrays.asList(parts)));
            } else if (value instanceof Optional<?> optional) {
                return composed(value, optional.stream().toArray(), (target, parts) -> Optional.of(parts[0]));
            } else if (value instanceof Map<?, ?> map) {
                isBound |= hasHoles(readAll(map.keySet().toArray()))
                        || hasHoles(readAll(map.values().toArray()));
            } else {
                isBound |= !(value instanceof Collection<?> set) || hasHoles(readAll(set.toArray()));
            }
            return value;
        }

        private Object composed(Object value, Object[] given, BiFunction<Target, Object[], Object> making) {
            Object[] parts = readAll(given);
            return hasHoles(parts) ? step(parts, making) : value;
        }

        private Object[] readAll(Object... values) {
            for (int place = 0; place < values.length; place++) {
                values[place] = read(values[place]);
            }
            return values;
        }

        private boolean hasHoles(Object[] parts) {
            for (Object part : parts) {
                if (part instanceof Step) {
                    return true;
                }
            }
            return isBound;
        }

        private Step step(Object[] parts, BiFunction<Target, Object[], Object> making) {
            steps.add(new Step(steps.size(), Arrays.asList(parts), making));
            return steps.get(steps.size() - 1);
        }
    }

    private static SqlTable table(Target target, Object[] nameAndSizes) {
        return target.tables().get((String) nameAndSizes[0]).with((CollectionSizes) nameAndSizes[1]);
    }

    private record RecordClass(List<Field> fields, Constructor<?> constructor) {
        static final ClassValue<RecordClass> OF = new ClassValue<>() {
            @Override
            protected RecordClass computeValue(Class<?> type) {
                try {
                    List<Field> fields = new ArrayList<>();
                    for (RecordComponent component : type.getRecordComponents()) {
                        fields.add(type.getDeclaredField(component.getName()));
                    }
                    Constructor<?> constructor = type.getDeclaredConstructor(
                            fields.stream().map(Field::getType).toArray(Class<?>[]::new));
                    fields.forEach(field -> field.setAccessible(true));
                    constructor.setAccessible(true);
                    return new RecordClass(fields, constructor);
                } catch (ReflectiveOperationException impossible) {
                    throw new LinkageError(type + " is no record", impossible);
                }
            }
        };

        Object[] partsOf(Object value) {
            Object[] parts = new Object[fields.size()];
            try {
                for (int place = 0; place < parts.length; place++) {
                    parts[place] = fields.get(place).get(value);
                }
                return parts;
            } catch (IllegalAccessException impossible) {
                throw new LinkageError(value.getClass() + " cannot be read", impossible);
            }
        }

        Object make(Object[] parts) {
            try {
                return constructor.newInstance(parts);
            } catch (ReflectiveOperationException impossible) {
                throw new LinkageError(constructor + " refuses the parts of an equal record", impossible);
            }
        }
    }
}
