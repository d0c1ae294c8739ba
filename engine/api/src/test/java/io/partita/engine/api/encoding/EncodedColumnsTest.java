package io.partita.engine.api.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemShape;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EncodedColumnsTest {
    private final EncodedColumns columns = new EncodedColumns(new ItemShape(List.of("day")));

    @ParameterizedTest
    @ValueSource(strings = {"0000-01-01", "1995-10-31", "2023-02-28", "9999-12-30"})
    void readsADateWithAnyOneCharacterChanged(String date) {
        for (int at = 0; at < date.length(); at++) {
            for (char other = 0; other < 0x100; other++) {
                int end = Math.min(date.length(), at + (other < 0x80 ? 1 : 2));
                String text = date.substring(0, at) + other + date.substring(end);
                assertThat(read(text)).as(text).isEqualTo(parsed(text));
            }
        }
    }

    /** A layout becomes known only after some items. */
    private long read(String text) {
        Item stored = ItemEncoding.decode(ItemEncoding.encode(Item.of(Map.of("day", AttributeValue.of(text)))));
        assertThat(IntStream.range(0, 1_000).anyMatch(round -> columns.moveTo(stored)))
                .isTrue();
        return columns.date(0);
    }

    private static long parsed(String text) {
        try {
            return LocalDate.parse(text).toString().endsWith("-02-29")
                    ? EncodedColumns.NOT_FIXED
                    : Long.parseLong(text.replace("-", ""));
        } catch (DateTimeParseException noDate) {
            return EncodedColumns.NOT_FIXED;
        }
    }
}
