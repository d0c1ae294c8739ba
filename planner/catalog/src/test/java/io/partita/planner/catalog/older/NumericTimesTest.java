package io.partita.planner.catalog.older;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NumericTimesTest {
    private static final String QUERY = "SELECT pk, ttl FROM app WITH RULES (%s)";

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
        ttl STORED AS 1577836800 ; ttl ANY STORED AS 1577836800
        pk = 'A' || id, "ttl" DEFAULT COALESCE(a, 1) stored as 1577836800000 ; pk = 'A' || id, "ttl" ANY DEFAULT COALESCE(a, 1) stored as 1577836800000
        a STORED AS 1577836800, b STORED AS 1577836800 ; a ANY STORED AS 1577836800, b ANY STORED AS 1577836800
        ttl STORED AS '2020-01-01T00:00:00Z' ; ttl STORED AS '2020-01-01T00:00:00Z'
        kind DEFAULT 'STORED AS 1' ; kind DEFAULT 'STORED AS 1'
        """)
    void onlyAViewOfAnOlderReleaseKeepsItsNumber(String rules, String meant) {
        String query = QUERY.formatted(rules);
        assertThat(ViewMarks.decode("EDITION 3: " + query)).isEqualTo(QUERY.formatted(meant));
        assertThat(OlderStatements.translated("CREATE VIEW v AS /* edition 3 */ " + query)
                        .orElseThrow())
                .endsWith(QUERY.formatted(meant));
        assertThat(ViewMarks.decode(ViewMarks.encode(query))).isEqualTo(query);
    }
}
