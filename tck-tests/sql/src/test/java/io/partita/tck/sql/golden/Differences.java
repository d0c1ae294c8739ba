package io.partita.tck.sql.golden;

import io.partita.tck.sql.store.Answer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.opentest4j.TestAbortedException;

/**
 * The statements of golden files that are known to give another answer, such as on one kind of store. A line of the list
 * is {@code file | statement | reason}. With {@code *} as the statement, the reason covers the blocks that are
 * {@linkplain RecordedDifferences recorded} for that file, and no others.
 */
final class Differences {
    static final Differences NONE = new Differences(Path.of(""), Map.of());

    private static final String RECORDED = "*";
    private static final String INTERNAL_ERROR = "XX000";

    private final Path list;

    /** By golden file, and then by statement. */
    private final Map<String, Map<String, String>> reasons;

    private Differences(Path list, Map<String, Map<String, String>> reasons) {
        this.list = list;
        this.reasons = reasons;
    }

    static Differences in(Path list) throws IOException {
        Map<String, Map<String, String>> reasons = new HashMap<>();
        for (String line : Files.readAllLines(list)) {
            if (!line.isBlank() && !line.startsWith("#")) {
                String[] parts = line.split("\\|", 3);
                reasons.computeIfAbsent(parts[0].strip(), file -> new HashMap<>())
                        .put(parts[1].strip(), parts[2].strip());
            }
        }
        return new Differences(list, reasons);
    }

    /** Begins a run of one golden file. */
    OfFile of(String file) throws IOException {
        Path folder = list.resolveSibling(list.getFileName().toString().replace(".txt", ""));
        return new OfFile(reasons.getOrDefault(file, Map.of()), new RecordedDifferences(folder.resolve(file + ".txt")));
    }

    /** Runs a block, and throws if its answer differs. */
    interface Run {
        /** Hands the answer of a statement to the observer before it compares it. */
        void run(Consumer<Answer> observer) throws SQLException;
    }

    /** Judges the blocks of one golden file, in their order. */
    static final class OfFile {
        private final Map<String, String> reasons;
        private final RecordedDifferences recorded;

        private OfFile(Map<String, String> reasons, RecordedDifferences recorded) {
            this.reasons = reasons;
            this.recorded = recorded;
        }

        /**
         * Runs a block. No entry excuses an internal error.
         *
         * @throws TestAbortedException if it differs as listed
         * @throws AssertionError if it differs and is not listed, or is listed and does not differ
         */
        void judge(Block block, Run run) throws SQLException {
            AtomicReference<String> answered = new AtomicReference<>("no answer");
            try {
                run.run(answer -> answered.set(outcome(answer)));
            } catch (SQLException | RuntimeException | AssertionError difference) {
                String outcome = difference instanceof SQLException error ? error.getSQLState() : answered.get();
                if (INTERNAL_ERROR.equals(outcome)) {
                    throw difference;
                } else if (reasons.containsKey(block.title())) {
                    throw new TestAbortedException(reasons.get(block.title()), difference);
                } else if (reasons.containsKey(RECORDED) && recorded.admit(block, outcome)) {
                    throw new TestAbortedException(reasons.get(RECORDED), difference);
                }
                throw difference;
            }
            if (reasons.containsKey(block.title())) {
                throw new AssertionError("no difference any more: take \"" + block.title() + "\" off the list");
            }
        }

        /** Follows the last block. */
        void finish() throws IOException {
            recorded.finish();
        }

        private static String outcome(Answer answer) {
            return answer.error()
                    .map(SQLException::getSQLState)
                    .or(() -> answer.rows().map(rows -> "rows " + rows.size()))
                    .orElseGet(() -> "count " + answer.count().orElse(0L));
        }
    }
}
