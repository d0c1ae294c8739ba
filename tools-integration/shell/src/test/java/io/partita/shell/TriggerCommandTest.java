package io.partita.shell;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.partita.engine.api.stream.ChangeHandler;
import io.partita.engine.api.stream.StreamRecord;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Triggers on a directory, with real commands and a real HTTP server. One item has five changes, so one shard has them all. */
@Tag("ci")
final class TriggerCommandTest {
    private static final Pattern NEW_NUMBER = Pattern.compile("\"NewImage\":\\{.*?\"n\":\\{\"N\":\"([0-9]+)\"");

    @TempDir
    private Path directory;

    /** Fails once at the third change, and has handled those before it. */
    public static final class Handler implements ChangeHandler {
        static final List<Integer> BATCHES = new CopyOnWriteArrayList<>();

        @Override
        public void handle(List<StreamRecord> changes) throws FailedAt {
            BATCHES.add(changes.size());
            if (BATCHES.size() == 1) {
                throw new FailedAt(changes.get(2).sequenceNumber(), null);
            }
        }
    }

    @BeforeEach
    void write() {
        sql(
                "CREATE TABLE t (id STRING PARTITION KEY) WITH (stream = 'new'); INSERT INTO t (id, n) VALUES ('$(x) `y`', 1);"
                        + "UPDATE t SET n = n + 1 WHERE id = '$(x) `y`';".repeat(4));
    }

    private void sql(String script) {
        CommandRun run = CommandRun.of("sql", directory.resolve("data"), "-e", script);
        assertThat(run.code()).as(run.errors()).isZero();
    }

    private CommandRun trigger(Object... options) {
        List<Object> words = new ArrayList<>(
                List.of("trigger", "--url", directory.resolve("data"), "--table", "t", "--name", "a", "--once"));
        words.addAll(List.of("--failures", directory.resolve("failures")));
        words.addAll(List.of(options));
        return CommandRun.of(words.toArray());
    }

    /** Runs a command that appends each batch to a file, unless the batch has a text. */
    private CommandRun append(String failingText, Object... options) {
        List<Object> words = new ArrayList<>(List.of(options));
        String script = "batch=$(cat); case $batch in *\"$1\"*) exit 7;; esac; printf '%s\\n' \"$batch\" >> \"$0\"";
        words.addAll(List.of("--", "sh", "-c", script, directory.resolve("batches"), failingText));
        return trigger(words.toArray());
    }

    /** The new numbers of each line. */
    private List<String> batches(String file) throws IOException {
        return Files.readAllLines(directory.resolve(file)).stream()
                .map(TriggerCommandTest::numbers)
                .toList();
    }

    private static String numbers(String batch) {
        return String.join(
                " ",
                NEW_NUMBER.matcher(batch).results().map(found -> found.group(1)).toList());
    }

    @Test
    void aCommandGetsEachChangeOnceAcrossRunsAndStreams() throws IOException {
        assertThat(append("never", "--batch-size", 2).errors()).contains("changes handled: 5; given up: 0");
        assertThat(append("never").errors()).contains("changes handled: 0");
        sql(
                "INSERT INTO t (id, n) VALUES ('b', 6); ALTER TABLE t SET (stream = 'new_and_old'); INSERT INTO t (id, n) VALUES ('c', 7)");
        assertThat(append("never").code()).isZero();

        assertThat(batches("batches")).containsExactly("1 2", "3 4", "5", "6", "7");
        assertThat(directory.resolve("batches"))
                .content()
                .contains("$(x) `y`", "\"eventSourceARN\":\"arn:aws:dynamodb:");
    }

    @Test
    void aFirstRunFromNowPassesOverWhatIsThere() {
        assertThat(append("never", "--from", "now").errors()).contains("changes handled: 0");
    }

    @Test
    void halvingFindsTheChangeThatFails() throws IOException {
        CommandRun run = append("{\"N\":\"4\"}", "--halve", "--retries", 1);

        assertThat(run.code()).isEqualTo(1);
        assertThat(batches("batches")).containsExactly("1 2", "3", "5");
        assertThat(batches("failures")).containsExactly("4");
        assertThat(directory.resolve("failures")).content().contains("RetryAttemptsExhausted", "exit code 7");
        assertThat(append("never").errors()).contains("changes handled: 0");
    }

    @Test
    void aCommandThatNeverWorksIsGivenUp() throws IOException {
        assertThat(trigger("--retries", 0, "--", directory.resolve("absent")).errors())
                .contains("given up: 5");
        assertThat(batches("failures")).containsExactly("1 2 3 4 5");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {"eventName": ["INSERT"]}                                                                 | 1
        {"eventName": [{"anything-but": "INSERT"}]}                                               | 2 3 4 5
        {"dynamodb": {"NewImage": {"n": {"N": [{"numeric": [">", 1, "<=", 3]}]}}}}                | 2 3
        {"$or": [{"eventName": [{"prefix": "INS"}]}, {"dynamodb": {"NewImage": {"n": {"N": ["5"]}}}}]} | 1 5
        {"userIdentity": [{"exists": false}]}                                                     | 1 2 3 4 5
        """)
    void aFilterChoosesChanges(String pattern, String chosen) throws IOException {
        assertThat(append("never", "--filter", pattern).code()).isZero();
        assertThat(batches("batches")).containsExactly(chosen);
    }

    @Test
    void aPostIsRepeatedAfterAFailure() throws IOException {
        List<String> posts = new CopyOnWriteArrayList<>();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            String batch = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            posts.add(exchange.getRequestHeaders().getFirst("X-Key") + ": " + numbers(batch));
            String last = batch.replaceAll("(?s).*\"SequenceNumber\":(\"[0-9]+\").*", "$1");
            String answer = posts.size() == 2 ? "{\"batchItemFailures\":[{\"itemIdentifier\":" + last + "}]}" : "{}";
            exchange.sendResponseHeaders(posts.size() == 1 ? 503 : 200, answer.length());
            exchange.getResponseBody().write(answer.getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        server.start();
        try {
            String url = "http://127.0.0.1:" + server.getAddress().getPort();
            assertThat(trigger("--post", url, "--header", "X-Key=k", "--partial-failures")
                            .code())
                    .isZero();
        } finally {
            server.stop(0);
        }
        assertThat(posts).containsExactly("k: 1 2 3 4 5", "k: 1 2 3 4 5", "k: 5");
    }

    @Test
    void aClassIsFoundByItsName() {
        assertThat(trigger("--class", Handler.class.getName()).errors()).contains("changes handled: 5");
        assertThat(Handler.BATCHES).containsExactly(5, 3);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --parallel=1                  | give one of --post
        --post=ftp://a                | begins with http://
        --class=java.lang.String      | implements io.partita.engine.api.stream.ChangeHandler
        --batch-size=0 cat            | --batch-size is from 1
        --header=a=b cat              | for --post only
        --filter={"a":1} cat          | a needs a list of values
        --filter={"a":[{"b":1}]} cat  | a has a rule that is not understood
        """)
    void wrongUseNamesTheCure(String options, String cure) {
        CommandRun run = trigger((Object[]) options.split(" "));

        assertThat(run.code()).isEqualTo(2);
        assertThat(run.errors()).contains(cure);
    }
}
