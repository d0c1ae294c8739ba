package io.partita.parser;

import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Statement;
import java.util.List;
import java.util.Optional;

/** Prints the statements about settings and cursors. */
final class SessionFormatter {
    private SessionFormatter() {}

    static void set(Statement.SetSettings set, SqlText sql) {
        List<Statement.SettingValue> values = set.values();
        if (values.isEmpty()) {
            sql.add("RESET ALL");
        } else if (values.size() == 1) {
            name(values.get(0).name(), sql.add("SET ").addIf(set.isLocal(), "LOCAL "))
                    .add(" = ");
            values.get(0).value().ifPresentOrElse(sql::string, () -> sql.add("DEFAULT"));
        } else {
            // Only this form has two values.
            sql.add("SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL "
                            + values.get(0).value().orElseThrow())
                    .add(Boolean.parseBoolean(values.get(1).value().orElseThrow()) ? " READ ONLY" : " READ WRITE");
        }
    }

    static void alter(Statement.AlterDatabase alter, SqlText sql) {
        sql.add("ALTER DATABASE ");
        alter.database().ifPresentOrElse(database -> name(database, sql), () -> sql.add("IF EMPTY"));
        set(new Statement.SetSettings(alter.setting().stream().toList(), false, alter.position()), sql.add(" "));
    }

    static void show(Statement.ShowSetting show, SqlText sql) {
        nameOrAll(show.name(), sql.add("SHOW "));
    }

    static void declare(Statement.DeclareCursor declare, SqlText sql) {
        name(declare.name(), sql.add("DECLARE "))
                .add(" CURSOR")
                .addIf(declare.isHeld(), " WITH HOLD")
                .add(" FOR " + declare.query());
    }

    static void fetch(Statement.FetchCursor fetch, SqlText sql) {
        name(fetch.name(), sql.add((fetch.skips() ? "MOVE " : "FETCH ") + fetch.count() + " FROM "));
    }

    static void discard(Statement.Discard discard, SqlText sql) {
        switch (discard.what()) {
            case CURSORS -> nameOrAll(discard.name(), sql.add("CLOSE "));
            case STATEMENTS -> nameOrAll(discard.name(), sql.add("DEALLOCATE "));
            default -> sql.add("DISCARD " + discard.what());
        }
    }

    private static void nameOrAll(Optional<String> name, SqlText sql) {
        name.ifPresentOrElse(one -> name(one, sql), () -> sql.add("ALL"));
    }

    private static SqlText name(String name, SqlText sql) {
        return sql.name(new Identifier(name, true, Position.NONE));
    }
}
