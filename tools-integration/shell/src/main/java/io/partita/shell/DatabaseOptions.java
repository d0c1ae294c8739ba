package io.partita.shell;

import io.partita.jdbc.error.Printable;
import io.partita.shell.options.CreationNotice;
import io.partita.shell.session.DatabaseAddress;
import io.partita.shell.session.WrittenAddress;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Which database, and how; shared by the commands. */
final class DatabaseOptions {
    static final String DEFAULT_URL = "jdbc:partita:mem:";
    static final String ARGUMENT = "The path of a directory, //HOST:PORT of a server, or a JDBC URL.";
    static final String OPTION = "The database, in place of the argument.";

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Option(
            names = {"-P", "--property"},
            paramLabel = "NAME=VALUE",
            description = "A property of the connection, such as scanPolicy=allow or consistentReads=true."
                    + " A server takes the access key of profile=NAME, or else of AWS_ACCESS_KEY_ID and"
                    + " AWS_SECRET_ACCESS_KEY.")
    private Map<String, String> properties = new LinkedHashMap<>();

    /** The database of a command that needs one, from its argument or from --url. */
    String named(@Nullable String argument, @Nullable String url) {
        if ((argument == null) == (url == null)) {
            throw new ParameterException(
                    command.commandLine(),
                    "name the database" + (url == null ? "" : " once") + ", as the first argument or with --url");
        }
        return url == null ? argument : url;
    }

    DatabaseAddress address(String url) {
        if (WrittenAddress.hidesServer(url)) {
            note("the database is the local directory of that name; write //HOST:PORT for a server");
        }
        try {
            return DatabaseAddress.of(url, properties).withKeyOf(System.getenv());
        } catch (IllegalArgumentException e) {
            throw new ParameterException(command.commandLine(), e.getMessage(), e);
        }
    }

    /** The address for a command that needs tables, so that a mistyped path does not become a database. */
    DatabaseAddress existing(String url) throws ConnectionFailedException {
        DatabaseAddress address = address(url);
        try {
            Path directory = address.directory();
            if (directory != null && !CreationNotice.hasDatabase(directory)) {
                throw new ParameterException(command.commandLine(), "there is no database in " + directory);
            }
            return address;
        } catch (SQLException e) {
            throw new ConnectionFailedException(address, e);
        }
    }

    void note(String text) {
        PrintWriter errors = command.commandLine().getErr();
        errors.println("partita: " + Printable.line(text));
        errors.flush();
    }

    Connection open(DatabaseAddress address) throws ConnectionFailedException {
        try {
            CreationNotice notice = new CreationNotice(address.directory());
            Connection connection = address.connect();
            notice.report(this::note);
            return connection;
        } catch (SQLException e) {
            throw new ConnectionFailedException(address, e);
        }
    }
}
