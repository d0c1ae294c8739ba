package io.partita.shell.server;

import io.partita.jdbc.open.ConnectionProperty;
import java.sql.SQLException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The option {@code --edition}. It takes only 3, which has no effect. */
public final class EditionOption {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Option(names = "--edition", paramLabel = "N", hidden = true)
    void check(String edition) {
        try {
            ConnectionProperty.EDITION.checked(edition);
        } catch (SQLException gone) {
            throw new ParameterException(command.commandLine(), "--edition: " + gone.getMessage(), gone);
        }
    }
}
