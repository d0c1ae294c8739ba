package io.partita.shell;

import io.partita.jdbc.open.ConnectionProperty;
import io.partita.jdbc.pair.TableEnd;
import io.partita.shell.progress.Progress;
import io.partita.shell.session.DatabaseAddress;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The arguments that name one table in two databases. */
final class TablePair {
    static final String READ_RATE = "Read units in a second. Default: no limit.";

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Parameters(index = "0", paramLabel = "SOURCE", description = DatabaseOptions.ARGUMENT)
    private String source = "";

    @Parameters(
            index = "1",
            paramLabel = "TARGET",
            description = "The other database. Properties of only one go into its URL.")
    private String target = "";

    @Option(names = "--table", required = true, paramLabel = "TABLE", description = "The table in the source.")
    private String table = "";

    @Option(names = "--to", paramLabel = "TABLE", description = "The table in the target. Default: the same name.")
    private @Nullable String other;

    TableEnd source(DatabaseOptions database, long readRate) throws ConnectionFailedException, SQLException {
        return open(
                database, paced(database.existing(source), ConnectionProperty.SCAN_UNITS_PER_SECOND, readRate), table);
    }

    /** Opens the target, whose table is called as that of the source unless --to names it. */
    TableEnd target(DatabaseOptions database, DatabaseAddress address, TableEnd from)
            throws ConnectionFailedException, SQLException {
        return open(database, address, other == null ? from.storedName() : other);
    }

    String targetUrl() {
        return target;
    }

    /** Gives an address a rate, unless that is 0. */
    DatabaseAddress paced(DatabaseAddress address, ConnectionProperty property, long rate) throws SQLException {
        if (rate < 0) {
            throw new ParameterException(command.commandLine(), "a rate is a number of units above 0");
        } else if (rate > 0 && address.settings().number(property) > 0) {
            throw new ParameterException(
                    command.commandLine(), "give the rate once: as an option, or as " + property.propertyName());
        }
        return rate == 0 ? address : address.with(property, rate);
    }

    private static TableEnd open(DatabaseOptions database, DatabaseAddress given, String name)
            throws ConnectionFailedException, SQLException {
        DatabaseAddress address = given.shared("pair");
        return new TableEnd(database.open(address), address.settings(), address.lease(), name, TablePair::shown);
    }

    private static TableEnd.ScanProgress shown(String title) {
        Progress progress = Progress.onErrors(title);
        return new TableEnd.ScanProgress() {
            @Override
            public void at(double fraction, long rows) {
                progress.at(fraction, rows);
            }

            @Override
            public void end(long rows) {
                progress.end(rows);
            }
        };
    }
}
