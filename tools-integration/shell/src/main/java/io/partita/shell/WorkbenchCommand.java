package io.partita.shell;

import io.partita.jdbc.PartitaConnection;
import io.partita.jdbc.open.ConnectionProperty;
import io.partita.shell.session.DatabaseAddress;
import io.partita.workbench.Workbench;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.BindException;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code partita workbench}: a page for a database, until the process ends. */
@Command(
        name = "workbench",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        customSynopsis = "partita workbench [DATABASE] [OPTIONS]",
        description = "Serves a page to browse data, run SQL, design tables and watch a database.",
        footer = {
            "",
            "Examples:",
            "  partita workbench ./data",
            "  partita workbench dynamodb://eu-central-1 -P readOnly=true --port 8500",
            "  partita workbench //10.0.0.1:8000 -P profile=shop",
            "",
            "It listens on this machine only. Open the printed address: it has the token.",
            "",
            "Exit codes: 1 failed, 2 wrong usage, 3 no connection."
        })
final class WorkbenchCommand implements Callable<Integer> {

    @Spec
    private CommandSpec specification;

    @Parameters(
            arity = "0..1",
            paramLabel = "DATABASE",
            description = "The path of a directory, //HOST:PORT of a server, or a JDBC URL. Default: in memory.")
    private String url = DatabaseOptions.DEFAULT_URL;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            defaultValue = "8400",
            description = "The port of the page; 0 takes a free one. Default: ${DEFAULT-VALUE}")
    private int port;

    @Mixin
    private DatabaseOptions database;

    @Override
    public Integer call() throws ConnectionFailedException, IOException, SQLException, InterruptedException {
        if (port < 0 || port > 65_535) {
            throw new ParameterException(specification.commandLine(), "--port must be from 0 to 65535, not " + port);
        }
        DatabaseAddress address = database.address(url).shared("workbench");
        // Without Nagle's algorithm, a small answer does not wait 40 ms after its headers.
        System.setProperty("sun.net.httpserver.nodelay", "true");
        try (Connection held = database.open(address);
                Workbench workbench = Workbench.open(
                        new AddressedDatabase(
                                address,
                                held.unwrap(PartitaConnection.class).getProperty(ConnectionProperty.DIALECT),
                                held.unwrap(PartitaConnection.class).nestsComments()),
                        port,
                        new SecureRandom())) {
            PrintWriter output = specification.commandLine().getOut();
            output.println("The workbench of " + held.getMetaData().getDatabaseProductName()
                    + " is ready; Ctrl-C ends it. Open");
            output.println("  " + workbench.address());
            output.flush();
            new CountDownLatch(1).await();
            return ExitCode.OK;
        } catch (BindException taken) {
            throw new IOException(
                    "cannot listen on port " + port + ": " + taken.getMessage() + "; choose another with --port",
                    taken);
        }
    }
}
