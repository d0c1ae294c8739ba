package io.partita.shell.users;

import io.partita.engine.api.error.ControlCharacters;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.server.identity.IdentityException;
import io.partita.engine.server.policy.PolicyException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;

/** What a command tries to do; a failure is one sentence on the standard error. */
@FunctionalInterface
interface CommandAction {
    void run() throws IOException;

    /** The exit code: 0, or 1 if it failed. */
    static int of(CommandSpec specification, CommandAction attempt) {
        try {
            attempt.run();
            return ExitCode.OK;
        } catch (IdentityException | PolicyException refused) {
            return failed(specification, String.valueOf(refused.getMessage()));
        } catch (StoreException ofCluster) {
            return failed(
                    specification,
                    "the cluster keeps these credentials"
                            + (ofCluster.code() == ErrorCode.UNAVAILABLE
                                    ? ", and a majority of its metadata set has to be up: "
                                    : ": ")
                            + ofCluster.getMessage());
        } catch (NoSuchFileException missing) {
            return failed(specification, "there is no file " + missing.getMessage());
        } catch (AccessDeniedException denied) {
            return failed(specification, "permission denied: " + denied.getMessage());
        } catch (IOException failure) {
            return failed(specification, String.valueOf(failure.getMessage()));
        }
    }

    private static int failed(CommandSpec specification, String text) {
        PrintWriter errors = specification.commandLine().getErr();
        errors.println("partita: " + ControlCharacters.escapedLines(text));
        errors.flush();
        return ExitCode.SOFTWARE;
    }
}
