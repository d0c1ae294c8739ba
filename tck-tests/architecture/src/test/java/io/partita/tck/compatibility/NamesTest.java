package io.partita.tck.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.error.SqlState;
import io.partita.jdbc.open.ConnectionProperty;
import io.partita.jdbc.open.ConnectionSettings;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.function.FunctionLibrary;
import io.partita.planner.values.function.ListedFunction;
import io.partita.planner.values.session.Execution.Warning;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Names that programs and scripts use, and that no release takes away. */
class NamesTest {

    /** With the default and the values that there are: another default changes what programs do that do not set it. */
    @Test
    void propertiesOfConnections() throws Exception {
        TreeSet<String> present = new TreeSet<>();
        for (ConnectionProperty property : ConnectionProperty.values()) {
            String name = property.propertyName();
            String value = ConnectionSettings.DEFAULT.text(property);
            assertThat(ConnectionProperty.named(name)).isEqualTo(property);
            present.add(name + ", by default " + (value.isEmpty() ? "nothing" : value));
            property.choices().forEach(choice -> present.add(name + "=" + choice));
        }
        Released.check("properties.txt", present);
    }

    @Test
    void commandsAndTheirOptions() throws Exception {
        Released.check("commands.txt", new CommandLines().all());
    }

    /** A command line that was complete stays complete. */
    @Test
    void whatCommandsNeed() throws Exception {
        Set<String> needed = new TreeSet<>(new CommandLines().needed());
        if (Released.RECORD) {
            Files.write(Released.file("needed.txt"), needed);
        }
        Set<String> commands = Released.list("commands.txt");
        needed.removeIf(line -> !commands.contains(line.substring(0, line.indexOf(" needs "))));
        assertThat(needed)
                .as("released commands need nothing that they did not need: give a new option a default")
                .isSubsetOf(Released.list("needed.txt"));
    }

    @Test
    void functions() throws Exception {
        TreeSet<String> present = new TreeSet<>();
        ListedFunction.all().forEach(function -> present.add(function.name()));
        FunctionLibrary.all().forEach(function -> present.addAll(function.names()));
        Released.check("functions.txt", present);
    }

    @Test
    void sqlStates() throws Exception {
        TreeSet<String> present = new TreeSet<>();
        for (SqlState state : SqlState.values()) {
            present.add(state.code());
        }
        for (QueryErrorCode code : QueryErrorCode.values()) {
            present.add(code.sqlState());
        }
        for (Field warning : Warning.class.getFields()) {
            present.add((String) warning.get(null));
        }
        for (ErrorCode code : ErrorCode.values()) {
            SQLException failure = SqlErrors.of(new StoreException(code, "of the store"));
            present.add(failure.getSQLState() + " of " + code);
        }
        Released.check("sqlstates.txt", present);
    }

    /** Definitions with every type, option and clause; one after the other, in an empty database. */
    @Test
    void definitions() throws Exception {
        try (Connection connection = DriverManager.getConnection("jdbc:partita:mem:");
                Statement statement = connection.createStatement()) {
            String definitions =
                    Files.readString(Released.file("definitions.sql")).strip();
            for (String text :
                    definitions.substring(0, definitions.length() - 1).split(";\n", -1)) {
                statement.execute(text);
            }
        }
    }
}
