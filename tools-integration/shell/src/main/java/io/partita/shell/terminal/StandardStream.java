package io.partita.shell.terminal;

import java.util.List;
import org.jline.terminal.TerminalBuilder;
import org.jline.terminal.spi.SystemStream;
import org.jline.terminal.spi.TerminalProvider;

/** The standard streams of this process, and who is on the other side. */
public enum StandardStream {
    INPUT(SystemStream.Input),
    OUTPUT(SystemStream.Output),
    ERRORS(SystemStream.Error);

    private static final int USUAL_COLUMNS = 80;

    private static final List<TerminalProvider> PROVIDERS =
            List.copyOf(TerminalBuilder.builder().getProviders(null, new IllegalStateException()));

    private final SystemStream stream;

    StandardStream(SystemStream stream) {
        this.stream = stream;
    }

    /** Whether a person sits there, and not a file or another program. */
    public boolean isTerminal() {
        return !PROVIDERS.isEmpty() && PROVIDERS.get(0).isSystemStream(stream);
    }

    /** How many columns the terminal has; 0 if it is none. */
    public int columns() {
        if (!isTerminal()) {
            return 0;
        }
        int columns = PROVIDERS.get(0).systemStreamWidth(stream);
        return columns > 0 ? columns : USUAL_COLUMNS;
    }
}
