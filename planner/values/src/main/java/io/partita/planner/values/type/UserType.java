package io.partita.planner.values.type;

/** A type that a statement has defined. Its values are stored as those of a built-in type. */
public sealed interface UserType permits EnumType, Domain {
    String name();

    /** The built-in type, as a column declares it. */
    String base();

    UserType named(String newName);
}
