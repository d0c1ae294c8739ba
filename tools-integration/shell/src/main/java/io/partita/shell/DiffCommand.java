package io.partita.shell;

import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.open.ConnectionProperty;
import io.partita.jdbc.pair.TableDiff;
import io.partita.jdbc.pair.TableEnd;
import java.sql.SQLException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code partita diff}. */
@Command(
        name = "diff",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        customSynopsis = "partita diff SOURCE TARGET --table=TABLE [OPTIONS]",
        description = "Compares the indexes and items of a table in two databases.",
        footer = {
            "",
            "Examples:",
            "  partita diff dynamodb://eu-west-1 ./data --table app --rate 500",
            "  partita diff ./data //127.0.0.1:8000 --table app",
            "  partita diff ./data ./data --table app --to app_restored",
            "",
            "A line begins with - if only the source has it, with + if only the target",
            "has it, and with ~ if both have it in different forms.",
            "",
            "Exit codes: 0 equal, 1 different or failed, 2 wrong usage, 3 no connection."
        })
final class DiffCommand implements Callable<Integer> {
    @Spec
    private CommandSpec specification;

    @Mixin
    private TablePair pair;

    @Option(
            names = {"--rate", "--read-rate"},
            paramLabel = "UNITS",
            description = TablePair.READ_RATE)
    private long readRate;

    @Mixin
    private DatabaseOptions database;

    @Override
    public Integer call() throws ConnectionFailedException, SQLException {
        try (TableEnd source = pair.source(database, readRate);
                TableEnd target = pair.target(
                        database,
                        pair.paced(
                                database.existing(pair.targetUrl()),
                                ConnectionProperty.SCAN_UNITS_PER_SECOND,
                                readRate),
                        source)) {
            return new TableDiff(source, target, specification.commandLine().getOut()).areEqual()
                    ? ExitCode.OK
                    : ExitCode.FAILED;
        } catch (ParameterException mistake) {
            throw mistake;
        } catch (RuntimeException failure) {
            throw SqlErrors.of(failure);
        }
    }
}
