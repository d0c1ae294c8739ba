package io.partita.shell.server;

import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import javax.management.JMException;
import javax.management.JMRuntimeException;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;

/**
 * Keeps HotSpot's optimizing compiler away from a node's code for networks and consensus. On few cores that compiler competes with the
 * requests for minutes, during which they run in slow, profiling code. Unlike the JVM's limits on inlining, directives (JEP 165)
 * need no option on the command line, so they serve a node that the launcher has not started. The first directive that matches a method applies.
 */
final class CompilerDirectives {
    static final String PROPERTY = "partita.compiler";

    private static final Logger LOG = System.getLogger(CompilerDirectives.class.getName());

    /** With more cores, the compiler has some to itself. */
    private static final int FEW_CORES = 4;

    private CompilerDirectives() {}

    /**
     * Whether a node gets the directives.
     *
     * @param setting the value of the {@link #PROPERTY}, or null
     * @throws IllegalArgumentException if the setting is unknown
     */
    static boolean areWanted(@Nullable String setting, int cores) {
        if (setting == null) {
            return cores <= FEW_CORES;
        } else if (!setting.equals("quick") && !setting.equals("full")) {
            throw new IllegalArgumentException("-D" + PROPERTY + " must be quick or full, not " + setting);
        }
        return setting.equals("quick");
    }

    /** Only the launcher of a single server reads the property, and an unknown value must not keep that server from starting. */
    static void warnOfUnknownSetting() {
        try {
            boolean unused = areWanted(System.getProperty(PROPERTY), FEW_CORES);
        } catch (IllegalArgumentException unknown) {
            LOG.log(Logger.Level.WARNING, unknown.getMessage() + "; the server starts with its default");
        }
    }

    /**
     * Adds them to this JVM, unless its inlining is limited. That shortens the warm-up as much, and the node is faster afterwards.
     * A node also works on a JVM that takes no directives.
     */
    static void install() {
        if (ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .anyMatch(option -> option.startsWith("-XX:FreqInlineSize="))) {
            return;
        }
        try {
            String answer = add();
            if (!answer.contains("directives added")) {
                warn(answer);
            }
        } catch (IOException | JMException | JMRuntimeException failure) {
            warn(failure.toString());
        }
    }

    private static void warn(String cause) {
        LOG.log(
                Logger.Level.WARNING,
                "The JVM has taken no compiler directives, so this node needs longer to reach its speed; -D" + PROPERTY
                        + "=full starts without them: " + cause);
    }

    /** The JVM reads directives only from a file. */
    private static String add() throws IOException, JMException {
        Path file = Files.createTempFile("partita-", ".directives");
        try (InputStream directives =
                Objects.requireNonNull(CompilerDirectives.class.getResourceAsStream("node.directives"))) {
            Files.write(file, directives.readAllBytes());
            return String.valueOf(ManagementFactory.getPlatformMBeanServer()
                    .invoke(
                            new ObjectName("com.sun.management:type=DiagnosticCommand"),
                            "compilerDirectivesAdd",
                            new Object[] {new String[] {"\"" + file + "\""}},
                            new String[] {String[].class.getName()}));
        } finally {
            Files.deleteIfExists(file);
        }
    }
}
