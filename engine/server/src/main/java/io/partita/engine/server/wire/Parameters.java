package io.partita.engine.server.wire;

import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** The members of a request, or of a structure in it, that were there. */
public final class Parameters {
    private final Structure structure;
    private final @Nullable Object[] values;
    private final boolean isOfDriver;

    Parameters(Structure structure, @Nullable Object[] values, boolean isOfDriver) {
        this.isOfDriver = isOfDriver;
        this.structure = structure;
        this.values = values;
    }

    /** The value of a member, or null if it was left out. */
    @SuppressWarnings("unchecked") // put there by the shape of this very member
    public <T> @Nullable T get(Member<T> member) {
        return (T) values[structure.indexOf(member)];
    }

    /** The value of a member that was checked not to be null. */
    public <T> T require(Member<T> member) {
        T value = get(member);
        if (value == null) {
            throw new IllegalStateException(member.name() + " was not checked to be there");
        }
        return value;
    }

    /** The value of a member, or what it is when it was left out. */
    public <T> T get(Member<T> member, T otherwise) {
        T value = get(member);
        return value == null ? otherwise : value;
    }

    /** Whether the structure has such a member at all. */
    public boolean hasMember(Member<?> member) {
        return structure.has(member);
    }

    boolean isOfDriver() {
        return isOfDriver;
    }

    public boolean has(Member<?> member) {
        return get(member) != null;
    }

    /** Whether all members are there that must not be null; what lies within them is not looked at. */
    public boolean isComplete() {
        boolean[] complete = {true};
        structure.forEach((member, index) -> complete[0] &= !member.isNotNull() || values[index] != null);
        return complete[0];
    }

    /** The same values as the members of these names in another structure, which must have them of the same shapes. */
    public Parameters as(Structure other) {
        Parameters parameters = other.empty(isOfDriver);
        structure.forEach((member, index) -> parameters.values[other.indexOf(member.name())] = values[index]);
        return parameters;
    }

    /** The values of the members that another structure has too. */
    public Parameters within(Structure other) {
        Parameters parameters = other.empty(isOfDriver);
        other.forEach((member, index) -> parameters.values[index] = structure.has(member) ? get(member) : null);
        return parameters;
    }

    /** As the service prints a structure that breaks a constraint. */
    @Override
    public String toString() {
        StringJoiner text = new StringJoiner(", ", structure.name() + "(", ")");
        structure.forEach((member, index) -> text.add(member.at(null) + "=" + values[index]));
        return text.toString();
    }
}
