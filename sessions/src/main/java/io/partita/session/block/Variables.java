package io.partita.session.block;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The variables of one block, loop or handler, which hide those around it. For one thread. */
final class Variables {
    private final @Nullable Variables outer;
    private final Map<String, Variable> own = new HashMap<>();

    /** A scalar has one value. A record has those of its last row, and none before the first. */
    static final class Variable {
        /** Null for a record. */
        final @Nullable String type;

        final boolean isRequired;
        List<BlockValue> values = List.of();

        private Variable(@Nullable String type, boolean isRequired) {
            this.type = type;
            this.isRequired = isRequired;
        }
    }

    Variables(@Nullable Variables outer) {
        this.outer = outer;
    }

    Variable declare(String name, @Nullable String type, boolean isRequired) {
        Variable variable = new Variable(type, isRequired);
        own.put(name, variable);
        return variable;
    }

    /** Declares a scalar whose value needs no conversion. */
    void declare(String name, BlockValue value) {
        declare(name, Objects.requireNonNullElse(value.type(), "TEXT"), false).values = List.of(value);
    }

    @Nullable
    Variable find(String name) {
        Variable variable = own.get(name);
        return variable != null || outer == null ? variable : outer.find(name);
    }
}
