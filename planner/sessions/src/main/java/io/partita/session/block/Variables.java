package io.partita.session.block;

import io.partita.planner.binder.definition.VariableType;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.values.session.Execution;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The variables of one block, loop or handler, which hide those around it. Their values count as the statement's memory. For one thread. */
final class Variables implements AutoCloseable {
    private final @Nullable Variables outer;
    private final MemoryBound memory;
    private final Map<String, Variable> own = new HashMap<>();

    /** A scalar has one value. A record has those of its last row, and none before the first. */
    final class Variable {
        final boolean isRecord;
        final boolean isRequired;

        /** Null for a record, and for a scalar that no statement declares. */
        final @Nullable VariableType type;

        private List<BlockValue> values = List.of();

        private Variable(boolean isRecord, @Nullable VariableType type, boolean isRequired) {
            this.isRecord = isRecord;
            this.type = type;
            this.isRequired = isRequired;
        }

        List<BlockValue> values() {
            return values;
        }

        void set(List<BlockValue> others) {
            long growth = heapSize(others) - heapSize(values);
            values = others;
            memory.grow(growth);
        }
    }

    /** The outermost variables. */
    Variables(Execution execution) {
        this.outer = null;
        this.memory =
                new MemoryBound(execution, "in the values of the block", "keep fewer or shorter values at a time");
    }

    Variables(Variables outer) {
        this.outer = outer;
        this.memory = outer.bound();
    }

    /** A bound for other values of the block, which its holder releases. */
    MemoryBound bound() {
        return memory.sibling();
    }

    private static long heapSize(List<BlockValue> values) {
        return values.stream().mapToLong(BlockValue::heapSize).sum();
    }

    /** @param type null for a record */
    void declare(String name, @Nullable VariableType type, boolean isRequired) {
        own.put(name, new Variable(type == null, type, isRequired));
    }

    /** Sets a scalar that the block provides itself. */
    void provide(String name, BlockValue value) {
        own.computeIfAbsent(name, absent -> new Variable(false, null, false)).set(List.of(value));
    }

    @Nullable
    Variable find(String name) {
        Variable variable = own.get(name);
        return variable != null || outer == null ? variable : outer.find(name);
    }

    @Override
    public void close() {
        memory.release();
    }
}
