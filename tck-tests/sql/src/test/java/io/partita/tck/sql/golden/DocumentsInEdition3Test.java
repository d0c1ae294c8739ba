package io.partita.tck.sql.golden;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** The golden files on document tables, PartiQL's examples among them, give the same rows, counts and SQLSTATEs in editions 2 and 3. */
@Tag("ci")
class DocumentsInEdition3Test {
    private static final Pattern TABLE =
            Pattern.compile("(?i)CREATE (?:TEMP\\w* )?TABLE (?:IF NOT EXISTS )?\"?(\\w+)([^;]*)");

    private static final Pattern VIEW = Pattern.compile("(?i)CREATE VIEW (\\w+)(.*)");

    @TestFactory
    Stream<DynamicTest> answersAreThoseOfEdition2() throws IOException {
        List<DynamicTest> tests = new ArrayList<>();
        for (Path file : GoldenTest.chosen()) {
            List<String> lines = Files.readAllLines(file);
            Map<Boolean, List<String>> tables = Block.parse(lines).stream()
                    .flatMap(block -> TABLE.matcher(block.statement()).results())
                    .collect(Collectors.partitioningBy(
                            table -> table.group(2).contains("PARTITION KEY"),
                            Collectors.mapping(table -> table.group(1), Collectors.toList())));
            if (tables.get(true).size() > tables.get(false).size()) {
                tests.add(dynamicTest(
                        GoldenFile.name(file), () -> compare(lines, withViews(tables.get(false), lines))));
            }
        }
        return tests.stream();
    }

    /** The names of some tables, and of the views that read them. */
    private static List<String> withViews(List<String> tables, List<String> lines) {
        List<String> names = new ArrayList<>(tables);
        VIEW.matcher(String.join("\n", lines))
                .results()
                .filter(view ->
                        !Collections.disjoint(tables, List.of(view.group(2).split("\\W+", -1))))
                .forEach(view -> names.add(view.group(1)));
        return names;
    }

    /** In the files of conflicts, two connections share one thread, so neither could wait for a lock of the other. */
    private static void compare(List<String> lines, List<String> sqlTables) {
        Iterator<List<String>> second =
                new Transcript().apply(lines, Map.of("edition", "2")).iterator();
        Iterator<List<String>> third = new Transcript()
                .apply(
                        lines,
                        lines.contains("40001")
                                ? Map.of("edition", "3", "writeLocks", "false")
                                : Map.of("edition", "3"))
                .iterator();
        for (Block block : Block.parse(lines)) {
            List<String> expected = second.next();
            List<String> actual = third.next();
            if (Collections.disjoint(sqlTables, List.of((block.title() + " " + block.statement()).split("\\W+", -1)))) {
                assertThat(actual).as(block.statement()).isEqualTo(expected);
            }
        }
    }
}
