package io.partita.engine.api.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.ColumnDefinition.Nullability;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SchemaEncodingTest {

    private static final TableSchema SCHEMA = new TableSchema(
            List.of(
                    new ColumnDefinition("id", AttributeType.N, "BIGINT (NOT NULL) GENERATED ALWAYS AS IDENTITY ids"),
                    new ColumnDefinition("v", AttributeType.S, "VARCHAR(9) (NULL) DEFAULT 'é'").withComment("a value")),
            Map.of("partita.kind", "sql", "partita:scan", "warn"),
            "a table");

    /** Commands in logs have such versions, and every release must find them equal to those of its tables. */
    @Test
    void theVersionOfASchemaNeverChanges() {
        assertThat(SchemaEncoding.version("things", "2026-01-02T03:04:05Z", SCHEMA))
                .isEqualTo(5_846_960_346_709_184_286L);
    }

    @Test
    void aSchemaComesBack() {
        assertThat(SchemaEncoding.decode(SchemaEncoding.encode(SCHEMA))).isEqualTo(SCHEMA);
    }

    @Test
    void aMemberOfALaterReleaseIsNotIgnored() {
        Map<String, AttributeValue> later =
                new HashMap<>(((AttributeValue.MapValue) SchemaEncoding.encode(SCHEMA)).entries());
        later.put("checks", AttributeValue.of("v <> ''"));
        assertThatThrownBy(() -> SchemaEncoding.decode(AttributeValue.of(later)))
                .hasMessageContaining("does not know");
    }

    @Test
    void theTextOfAReleasedDeclarationIsTakenApart() {
        assertThat(SCHEMA.columns().get(0))
                .isEqualTo(new ColumnDefinition(
                        "id",
                        AttributeType.N,
                        "BIGINT",
                        Nullability.NOT_NULL,
                        new ColumnDefault.Identity(true, "ids"),
                        null));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "INT",
                "INT (NULL)",
                "INT (NULL) ",
                "INT (NULL) other",
                "INT (NOT NULL) DEFAULT ' (NULL)'",
                " (NULL) DEFAULT "
            })
    void everyTextComesBack(String text) {
        assertThat(new ColumnDefinition("c", AttributeType.N, text).sqlType()).isEqualTo(text);
    }
}
