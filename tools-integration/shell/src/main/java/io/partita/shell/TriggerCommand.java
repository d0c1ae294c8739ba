package io.partita.shell;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.stream.ChangeHandler;
import io.partita.jdbc.PartitaConnection;
import io.partita.jdbc.error.Printable;
import io.partita.jdbc.open.ConnectionProperty;
import io.partita.jdbc.open.StoreLease;
import io.partita.shell.server.DurationConverter;
import io.partita.shell.session.DatabaseAddress;
import io.partita.shell.trigger.Attempts;
import io.partita.shell.trigger.CommandTarget;
import io.partita.shell.trigger.EventPattern;
import io.partita.shell.trigger.PostTarget;
import io.partita.shell.trigger.Trigger;
import io.partita.shell.trigger.TriggerOptions;
import io.partita.shell.trigger.TriggerTarget;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code partita trigger}: the changes of a table to a command, a URL or a class. */
@Command(
        name = "trigger",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        customSynopsis = {
            "partita trigger --url=DATABASE --table=TABLE --name=NAME [OPTIONS]",
            "                       (--post=URL | --class=NAME | -- COMMAND...)"
        },
        description = "Gives batches of a table's changes to a command, a URL or a class.",
        footer = {
            "",
            "Examples:",
            "  partita trigger --url ./data --table orders --name print --once -- cat",
            "  partita trigger --url //db:8000 --table orders --name mail -- ./mail.py",
            "  partita trigger --url //db:8000 --table orders --name hook --post https://a/b",
            "",
            "A batch is the JSON that AWS Lambda gets. A command reads it on standard input.",
            "Each change comes at least once, and those of one item in their order.",
            "",
            "Exit codes: 0 ended, 1 failed, or gave up or lost changes, 2 wrong usage, 3 no connection."
        })
final class TriggerCommand implements Callable<Integer> {
    private static final int MAX_BATCH = 10_000;
    private static final Duration MAX_WINDOW = Duration.ofMinutes(5);
    private static final Duration STOPPING = Duration.ofSeconds(10);

    @Spec
    private CommandSpec specification;

    @Mixin
    private DatabaseOptions database;

    @Option(
            names = "--url",
            required = true,
            paramLabel = "DATABASE",
            description = "The path of a directory, //HOST:PORT of a server, or a JDBC URL.")
    private String url;

    @Option(names = "--table", required = true, paramLabel = "TABLE", description = "The table, which needs a stream.")
    private String table;

    @Option(
            names = "--name",
            required = true,
            paramLabel = "NAME",
            description = "Under this name the database keeps how far the trigger has come.")
    private String name;

    @Parameters(paramLabel = "COMMAND", description = "A program and its arguments, started for each batch.")
    private List<String> command = List.of();

    @Option(names = "--post", paramLabel = "URL", description = "Post each batch to this address.")
    private @Nullable URI post;

    @Option(
            names = "--header",
            paramLabel = "NAME=VALUE",
            description =
                    "A header of each post. To keep a secret out of the command line, give the options in a file, as @FILE.")
    private Map<String, String> headers = new LinkedHashMap<>();

    @Option(names = "--class", paramLabel = "NAME", description = "Call this class, a ChangeHandler.")
    private @Nullable String handler;

    @Option(
            names = "--class-path",
            paramLabel = "JAR",
            description = "A jar or folder of that class or of its libraries.")
    private List<Path> classPath = List.of();

    @Option(
            names = "--from",
            paramLabel = "oldest|now",
            defaultValue = "oldest",
            description = "Where the first run begins. Default: ${DEFAULT-VALUE}")
    private Start from;

    @Option(names = "--once", description = "End when there are no more changes.")
    private boolean once;

    @Option(
            names = "--filter",
            paramLabel = "PATTERN",
            description =
                    "Deliver only changes that match one of these patterns, such as {\"eventName\": [\"REMOVE\"]}.")
    private List<String> filters = List.of();

    @Option(
            names = "--batch-size",
            paramLabel = "N",
            defaultValue = "100",
            description = "The most changes of a batch. Default: ${DEFAULT-VALUE}")
    private int batchSize;

    @Option(
            names = "--window",
            paramLabel = "DURATION",
            converter = DurationConverter.class,
            defaultValue = "PT0S",
            description = "How long a change waits for others, such as PT2S. Default: not at all.")
    private Duration window;

    @Option(
            names = "--parallel",
            paramLabel = "N",
            defaultValue = "4",
            description = "The most batches at a time, each of another shard. Default: ${DEFAULT-VALUE}")
    private int parallel;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            converter = DurationConverter.class,
            defaultValue = "PT1M",
            description = "After this time a command or post has failed. Default: ${DEFAULT-VALUE}")
    private Duration timeout;

    @Option(
            names = "--retries",
            paramLabel = "N",
            defaultValue = "-1",
            description = "How often a failed batch is delivered again. Default: until --max-age.")
    private int retries;

    @Option(
            names = "--max-age",
            paramLabel = "DURATION",
            converter = DurationConverter.class,
            defaultValue = "PT24H",
            description = "Give up changes that are older. Default: ${DEFAULT-VALUE}")
    private Duration maxAge;

    @Option(names = "--halve", description = "Halve a failed batch, until the failing change is alone.")
    private boolean halves;

    @Option(
            names = "--partial-failures",
            description = "Read batchItemFailures from the output of the command, or from the answer to the post.")
    private boolean readsAnswer;

    @Option(
            names = "--failures",
            paramLabel = "FILE",
            description = "Append what is given up to this file. Default: NAME-failures.jsonl")
    private @Nullable Path failures;

    private enum Start {
        OLDEST,
        NOW
    }

    @Override
    public Integer call() throws ConnectionFailedException, IOException, SQLException {
        check();
        List<EventPattern> patterns = filters.stream().map(this::pattern).toList();
        TriggerTarget target = target();
        DatabaseAddress address = database.existing(url);
        try (Connection connection = database.open(address);
                StoreLease store = address.lease()) {
            String region = connection.unwrap(PartitaConnection.class).getProperty(ConnectionProperty.REGION);
            TriggerOptions options = new TriggerOptions(
                    name,
                    table,
                    from == Start.NOW,
                    once,
                    parallel,
                    region.isEmpty() ? "us-east-1" : region,
                    new TriggerOptions.Batches(batchSize, window, patterns),
                    new TriggerOptions.Failures(
                            retries, maxAge, halves, failures == null ? Path.of(name + "-failures.jsonl") : failures));
            Attempts attempts = new Attempts(
                    InstantSource.system(), pause -> TimeUnit.NANOSECONDS.sleep(pause.toNanos()), this::note);
            return run(new Trigger(store.items(), target, options, attempts, System::nanoTime));
        } catch (StoreException refusal) {
            note(String.valueOf(refusal.getMessage()));
            return ExitCode.FAILED;
        }
    }

    /** A signal interrupts the trigger, so that it gives up its lease. */
    private int run(Trigger trigger) throws IOException {
        Thread running = Thread.currentThread();
        CountDownLatch ended = new CountDownLatch(1);
        Thread stopper = new Thread(() -> {
            try {
                if (ended.getCount() > 0) {
                    running.interrupt();
                    boolean unused = ended.await(STOPPING.toSeconds(), TimeUnit.SECONDS);
                }
            } catch (InterruptedException impatient) {
                Thread.currentThread().interrupt();
            }
        });
        Runtime.getRuntime().addShutdownHook(stopper);
        try {
            try {
                trigger.run();
            } catch (InterruptedException stopped) {
                note("stopped");
            }
            Trigger.Summary summary = trigger.summary();
            note(String.format(
                    Locale.ROOT, "changes handled: %,d; given up: %,d", summary.handled(), summary.failed()));
            return summary.failed() == 0 && summary.losses() == 0 ? ExitCode.OK : ExitCode.FAILED;
        } finally {
            ended.countDown();
        }
    }

    private void check() {
        require(
                Stream.of(!command.isEmpty(), post != null, handler != null)
                                .filter(given -> given)
                                .count()
                        == 1,
                "give one of --post URL, --class NAME, or a command after --");
        require(
                name.matches("[A-Za-z0-9_][A-Za-z0-9_.-]{0,99}"),
                "--name takes up to 100 letters, digits, '_', '-' and '.'");
        require(batchSize >= 1 && batchSize <= MAX_BATCH, "--batch-size is from 1 to " + MAX_BATCH);
        require(!window.isNegative() && window.compareTo(MAX_WINDOW) <= 0, "--window is from PT0S to " + MAX_WINDOW);
        require(parallel >= 1, "--parallel is at least 1");
        require(retries >= -1, "--retries is 0 or more");
        for (Duration positive : List.of(timeout, maxAge)) {
            require(
                    positive.compareTo(Duration.ZERO) > 0 && positive.toDays() <= 365,
                    "--timeout and --max-age are more than PT0S, and at most a year");
        }
        require(
                post == null
                        || (post.getHost() != null
                                && List.of("http", "https").contains(String.valueOf(post.getScheme()))),
                "--post takes an address that begins with http:// or https://");
        require(
                post == null || post.getUserInfo() == null,
                "--post takes no user in its address; use --header Authorization=...");
        require(post != null || headers.isEmpty(), "--header is for --post only; leave it out");
        require(handler != null || classPath.isEmpty(), "--class-path is for --class only; leave it out");
        require(
                handler == null
                        || !(readsAnswer
                                || specification.commandLine().getParseResult().hasMatchedOption("--timeout")),
                "--timeout and --partial-failures are not for --class; a handler throws FailedAt, and bounds its own time");
    }

    private void require(boolean holds, String cure) {
        if (!holds) {
            throw new ParameterException(specification.commandLine(), cure);
        }
    }

    private EventPattern pattern(String text) {
        try {
            return EventPattern.parse(text);
        } catch (IllegalArgumentException malformed) {
            throw new ParameterException(specification.commandLine(), "--filter: " + malformed.getMessage(), malformed);
        }
    }

    private TriggerTarget target() throws IOException {
        if (post != null) {
            return new PostTarget(post, headers, timeout, readsAnswer);
        } else if (handler == null) {
            return new CommandTarget(command, timeout, readsAnswer);
        }
        List<URL> places = new ArrayList<>();
        for (Path place : classPath) {
            places.add(place.toRealPath().toUri().toURL());
        }
        try {
            // The loader stays open for as long as the process runs.
            ClassLoader loader = new URLClassLoader(places.toArray(URL[]::new), ChangeHandler.class.getClassLoader());
            ChangeHandler instance = loader.loadClass(handler)
                    .asSubclass(ChangeHandler.class)
                    .getConstructor()
                    .newInstance();
            return (changes, events) -> instance.handle(changes);
        } catch (ReflectiveOperationException | ClassCastException | LinkageError unusable) {
            throw new ParameterException(
                    specification.commandLine(),
                    "--class needs a public class that implements " + ChangeHandler.class.getName()
                            + " and has a public constructor without parameters; name its jar with --class-path ("
                            + Objects.requireNonNullElse(unusable.getCause(), unusable) + ")",
                    unusable);
        }
    }

    private void note(String text) {
        PrintWriter errors = specification.commandLine().getErr();
        errors.println("partita: " + Printable.line(text));
        errors.flush();
    }
}
