package io.partita.tck.sql.differential;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** A database that says what is right. */
public interface Reference {
    /** A connection with no tables, whose tables are gone when it is closed. */
    Connection connect() throws SQLException;

    /** The type of a column. */
    String type(Kind kind);

    /** Whether it is asked everything that can be generated, and not only what it is known to be right about. */
    boolean isWhole();

    /** The kinds of values that it is asked for. */
    default List<Kind> kinds() {
        return isWhole() ? List.of(Kind.values()) : List.of(Kind.NUMBER, Kind.STRING, Kind.BOOLEAN);
    }

    /** The dialect in which Partita is asked beside it. */
    default String dialect() {
        return "sql";
    }
}
