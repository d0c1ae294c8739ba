package io.partita.planner.optimizer.compile;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.parser.script.ScriptReader;
import io.partita.tck.fixtures.Seeds;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ShapeScannerTest {
    private static final List<String> PIECES = List.of(
            "'a'",
            "'it''s'",
            "'--'",
            "'/*'",
            "12",
            "1.5",
            "a1",
            "?",
            "\"q'1?\"",
            "-- '1?\n",
            "-- '1?\r",
            "/* '1? */",
            "/*/ '1? */",
            "/* -- */* 2",
            "`b'1?`",
            "E'\\''",
            "$$'$$",
            ",");

    @Test
    void findsTheLiteralsAndParametersThatTheLexerFinds() {
        Random random = new Random(Seeds.one());
        int scanned = 0;
        for (int i = 0; i < 2_000; i++) {
            String text = random.ints(6, 0, PIECES.size()).mapToObj(PIECES::get).collect(Collectors.joining(" "));
            List<String> tokens =
                    ScriptReader.tokens(text).map(ScriptReader.Piece::text).toList();
            StatementShape shape = ShapeScanner.scan(text);
            if (shape != null) {
                scanned++;
                assertThat(shape.literals().stream().map(StatementShape.Literal::source))
                        .as(text)
                        .isEqualTo(tokens.stream()
                                .filter(token -> token.matches("['\\d].*"))
                                .toList());
                assertThat(shape.parameters()).as(text).isEqualTo(Collections.frequency(tokens, "?"));
            }
        }
        assertThat(scanned).isGreaterThan(500);
    }
}
