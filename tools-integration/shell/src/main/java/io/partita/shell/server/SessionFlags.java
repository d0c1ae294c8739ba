package io.partita.shell.server;

import io.partita.engine.api.session.SessionRules;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of a server, node or gateway for what its sessions do. */
final class SessionFlags {
    @Option(
            names = "--idle-transaction-timeout",
            paramLabel = "DURATION",
            converter = DurationConverter.class,
            description = "End a session whose transaction is idle for this long, such as 5m. Default: never.")
    private Duration idle = Duration.ZERO;

    @Option(
            names = "--log-slow-statements",
            paramLabel = "DURATION",
            converter = DurationConverter.class,
            description = "Log each statement that takes this long, such as 500ms, without its values. Default: none.")
    private @Nullable Duration slow;

    /** What is wrong with the options, or null. */
    @Nullable
    String fault() {
        return idle.isNegative() || (slow != null && slow.isNegative())
                ? "--idle-transaction-timeout and --log-slow-statements take no negative time"
                : null;
    }

    SessionRules rules(int most) {
        return new SessionRules(most, idle, slow);
    }
}
