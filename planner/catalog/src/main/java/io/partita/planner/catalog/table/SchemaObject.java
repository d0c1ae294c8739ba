package io.partita.planner.catalog.table;

import java.util.Locale;

/** A node of the graph of dependencies, under the name by which the store knows it. */
public record SchemaObject(Kind kind, String name) {
    /** The kinds of objects. A primary key and a unique constraint are both an index and a constraint. */
    public enum Kind {
        TABLE,
        VIEW,
        SEQUENCE,
        TYPE,
        INDEX,
        CONSTRAINT,
        /** The primary key of the table of this name, on which a query relies if it groups by that key alone. */
        KEY
    }

    public static SchemaObject table(String name) {
        return new SchemaObject(Kind.TABLE, name);
    }

    public static SchemaObject key(String table) {
        return new SchemaObject(Kind.KEY, table);
    }

    public static SchemaObject view(String name) {
        return new SchemaObject(Kind.VIEW, name);
    }

    public static SchemaObject sequence(String name) {
        return new SchemaObject(Kind.SEQUENCE, name.toLowerCase(Locale.ROOT));
    }

    public static SchemaObject type(String name) {
        return new SchemaObject(Kind.TYPE, name);
    }

    public static SchemaObject index(String name) {
        return new SchemaObject(Kind.INDEX, TableKeys.indexName(name));
    }

    public static SchemaObject constraint(String name) {
        return new SchemaObject(Kind.CONSTRAINT, name);
    }

    /** The object as a message names it. */
    public String words() {
        return "the " + kind.name().toLowerCase(Locale.ROOT) + " \"" + name + '"';
    }
}
