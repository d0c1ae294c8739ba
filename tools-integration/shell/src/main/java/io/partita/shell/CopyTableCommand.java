package io.partita.shell;

import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.open.ConnectionProperty;
import io.partita.jdbc.pair.TableCopy;
import io.partita.jdbc.pair.TableEnd;
import io.partita.shell.session.DatabaseAddress;
import java.sql.SQLException;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code partita copy}. */
@Command(
        name = "copy",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        customSynopsis = "partita copy SOURCE TARGET --table=TABLE [OPTIONS]",
        description = "Copies a table with its indexes into another database.",
        footer = {
            "",
            "Examples:",
            "  partita copy dynamodb://eu-west-1 ./data --table app --read-rate 500",
            "  partita copy ./data //127.0.0.1:8000 --table app --to app_test --rate 200",
            "  partita copy ./data ./other --table app --on-conflict replace",
            "",
            "Exit codes: 0 copied, 1 failed, 2 wrong usage, 3 no connection."
        })
final class CopyTableCommand implements Callable<Integer> {
    @Spec
    private CommandSpec specification;

    @Mixin
    private TablePair pair;

    @Option(names = "--rate", paramLabel = "UNITS", description = "Write units in a second. Default: no limit.")
    private long rate;

    @Option(names = "--read-rate", paramLabel = "UNITS", description = TablePair.READ_RATE)
    private long readRate;

    @Option(
            names = "--on-conflict",
            paramLabel = "fail|skip|replace",
            description =
                    "What happens to an item whose key the target has. Without it, the table of the target has to be new or empty.")
    private TableCopy.@Nullable OnTakenKey conflict;

    @Option(
            names = "--settings",
            paramLabel = "keep|drop",
            description = "Whether a new table gets the time to live and the capacity of its source. Default: drop.")
    private TableCopy.@Nullable Settings settings;

    @Mixin
    private DatabaseOptions database;

    @Override
    public Integer call() throws ConnectionFailedException, SQLException {
        DatabaseAddress address =
                pair.paced(database.address(pair.targetUrl()), ConnectionProperty.WRITE_UNITS_PER_SECOND, rate);
        try (TableEnd source = pair.source(database, readRate);
                TableEnd target = pair.target(database, address, source)) {
            specification
                    .commandLine()
                    .getOut()
                    .println(new TableCopy(source, target, conflict, settings, database::note).run());
        } catch (ParameterException mistake) {
            throw mistake;
        } catch (RuntimeException failure) {
            throw SqlErrors.of(failure);
        }
        return ExitCode.OK;
    }
}
