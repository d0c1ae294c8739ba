package io.partita.tck.sql.differential;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

/** H2, in memory: numbers of both databases have 38 digits and a floating point. */
public final class H2 implements Reference {
    /** Now and then H2 joins everything with everything, which proves nothing. */
    private static final int MILLISECONDS = 2_000;

    @Override
    public Connection connect() throws SQLException {
        return DriverManager.getConnection("jdbc:h2:mem:;QUERY_TIMEOUT=" + MILLISECONDS);
    }

    @Override
    public String type(Kind kind) {
        return kind == Kind.NUMBER ? "DECFLOAT(38)" : kind == Kind.STRING ? "VARCHAR" : kind.name();
    }

    @Override
    public boolean isWhole() {
        return false;
    }

    @Override
    public String toString() {
        return "H2";
    }
}
