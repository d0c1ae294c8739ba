package io.partita.shell;

import io.partita.jdbc.error.Printable;
import io.partita.shell.session.UrlSecrets;
import java.io.PrintWriter;
import picocli.CommandLine;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Says what is wrong with a command line, and names the help instead of printing it: it would push the error off the screen. */
final class UsageFailures implements IParameterExceptionHandler {
    @Override
    public int handleParseException(ParameterException failure, String[] arguments) {
        CommandLine command = failure.getCommandLine();
        PrintWriter errors = command.getErr();
        errors.println(command.getColorScheme()
                .errorText(Printable.lines(UrlSecrets.masked(String.valueOf(failure.getMessage())))));
        UnmatchedArgumentException.printSuggestions(failure, errors);
        errors.println("For usage and options: " + command.getCommandSpec().qualifiedName() + " --help");
        return command.getCommandSpec().exitCodeOnInvalidInput();
    }
}
