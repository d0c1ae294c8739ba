package io.partita.shell.source;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.shell.json.ItemText;
import io.partita.shell.source.SourceRecord.Item;
import io.partita.shell.source.SourceRecord.Malformed;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two items in the forms in which programs and AWS write them. */
class JsonFormsTest {
    private static final String A =
            "{\"id\":{\"S\":\"a\"},\"n\":{\"N\":\"12.5\"},\"m\":{\"M\":{\"k\":{\"L\":[{\"NULL\":true}]}}}}";
    private static final String B = "{\"id\":{\"S\":\"b\"},\"tags\":{\"SS\":[\"x\",\"y\"]},\"photo\":{\"B\":\"AP8=\"}}";

    private static String form(String form) {
        return form.replace("$A", A).replace("$B", B);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "$A\n$B\n",
                "{\"Item\":$A}\n{\"Item\":$B}\n",
                "[$A,\n $B]",
                "{\"KeySchema\":[{\"AttributeName\":\"id\"}],\"AttributeDefinitions\":[]}\n$A\n$B\n",
                "{\"id\":{\"s\":\"a\"},\"n\":{\"n\":\"12.5\"},\"m\":{\"m\":{\"k\":{\"l\":[{\"nULLValue\":true}]}}}}\n"
                        + "{\"id\":{\"s\":\"b\"},\"tags\":{\"sS\":[\"x\",\"y\"]},\"photo\":{\"b\":\"AP8=\"}}",
                "{\"Items\":[$A,$B],\"Count\":2,\"ScannedCount\":2,\"ConsumedCapacity\":null}",
                "{\n  \"Count\": 2,\n  \"Items\": [\n    $A,\n    $B\n  ]\n}\n",
                "{\"Items\": [$A]}\n{\"Items\": [$B], \"LastEvaluatedKey\": {\"id\": {\"S\": \"b\"}}}\n",
                "{\n \"Responses\": {\n  \"books\": [$A, $B]\n },\n \"UnprocessedKeys\": {}\n}",
                "{\"Responses\": [{\"Item\": $A}, {\"Item\": $B}]}",
                "{\"books\": [{\"PutRequest\": {\"Item\": $A}}, {\"PutRequest\": {\"Item\": $B}}]}",
                "{\n \"Item\": $A\n}\n{\n \"Item\": $B\n}\n",
                "{\"id\":\"a\",\"n\":12.5,\"m\":{\"k\":[null]}}\n"
                        + "{\"id\":\"b\",\"tags\":[\"x\",\"y\"],\"photo\":\"AP8=\",\"$types\":{\"tags\":\"SS\",\"photo\":\"B\"}}",
                "[\n  {\"id\": \"a\", \"n\": 12.5, \"m\": {\"k\": [null]}},\n  $B,\n]\n"
            })
    void readsTheSameItems(String form) throws IOException {
        assertThat(items(form(form))).containsExactly("{\"Item\":" + A + "}", "{\"Item\":" + B + "}");
    }

    @Test
    void readsPlainItemsThatLookLikeOthers() throws IOException {
        assertThat(items("{\"id\":\"a\",\"Items\":[{\"id\":1}],\"Item\":{\"S\":\"x\"},\"$types\":\"mine\"}"))
                .containsExactly("{\"Item\":{\"id\":{\"S\":\"a\"},\"Items\":{\"L\":[{\"M\":{\"id\":{\"N\":\"1\"}}}]},"
                        + "\"Item\":{\"M\":{\"S\":{\"S\":\"x\"}}},\"$types\":{\"S\":\"mine\"}}}");
    }

    @Test
    void refusesABrokenDocumentBeforeItsFirstItem() {
        assertThatThrownBy(() -> open("[\n{\"id\":\"a\"},\n{\"id\":}\n]"))
                .hasMessageStartingWith("line 3: Unexpected character ('}'")
                .hasMessageNotContaining("Source");
        assertThatThrownBy(() -> open("[\n{\"id\":\"a\"},\n{\"id\":\"b\"}\n"))
                .hasMessage("the file ends within a JSON value; check that it is complete");
        assertThatThrownBy(() -> open("{\"Responses\":{\"one\":[" + A + "],\"two\":[" + B + "]}}"))
                .hasMessageContaining("items of several tables, one and two");
    }

    @Test
    void reportsElementsThatAreNoItems() throws IOException {
        List<SourceRecord> records = all(open("[\n{\"id\":\"a\"},\n5,\n[1],\n{\"id\":\"b\"}]"));

        assertThat(records).hasSize(4);
        assertThat(records.get(1)).isEqualTo(new Malformed(3, "not a JSON object"));
        assertThat(records.get(2)).isEqualTo(new Malformed(4, "not a JSON object"));
        assertThat(all(open("{\"Keys\":{\"id\":{\"S\":\"a\"}},\"Metadata\":{},\"NewImage\":" + A + "}"))
                        .get(0)
                        .toString())
                .contains("incremental export");
        assertThat(all(open("{\"id\":{\"S\":\"a\"},\"n\":{\"N\":\"many\"}}")))
                .containsExactly(new Malformed(1, "n: \"many\" is not a number"));
    }

    @Test
    void readsAListThatIsLongerThanItsBeginning() throws IOException {
        StringBuilder list = new StringBuilder("{\"Items\":[");
        for (int i = 0; i < 50_000; i++) {
            list.append(i == 0 ? "" : ",")
                    .append("{\"id\":{\"S\":\"köln-")
                    .append(i)
                    .append("\"}}");
        }
        List<SourceRecord> records = all(open(list.append("]}").toString()));

        assertThat(records).hasSize(50_000).allMatch(Item.class::isInstance);
        assertThat(((Item) records.get(49_999)).attributes()).containsEntry("id", "köln-49999");
    }

    @Test
    void aListEndsAtALaterLineThatIsNotText() throws IOException {
        String list = "[\n{\"id\":\"" + "x".repeat(FileSample.LENGTH) + "\"},\n{\"id\":\"b\"},\n{\"id\":\"köln\"}]";

        assertThat(all(open(list.getBytes(ISO_8859_1))))
                .hasSize(3)
                .last()
                .isEqualTo(new SourceRecord.Malformed(4, TextLines.NOT_TEXT + "; the rest of the file was not read"));
    }

    @Test
    void utf16NeedsItsMark() throws IOException {
        String list = form("[$A,\n $B]");

        assertThat(all(open(("\uFEFF" + list).getBytes(UTF_16LE)))).hasSize(2).allMatch(Item.class::isInstance);
        assertThatThrownBy(() -> open(list.getBytes(UTF_16LE))).hasMessageContaining("--encoding UTF-16LE");
    }

    private static RecordSource open(String text) throws IOException {
        return open(text.getBytes(UTF_8));
    }

    private static RecordSource open(byte[] file) throws IOException {
        return ReadFile.of("items.json", file, CsvOptions.DEFAULT);
    }

    private static List<String> items(String text) throws IOException {
        List<String> items = new ArrayList<>();
        for (SourceRecord record : all(open(text))) {
            assertThat(record).isInstanceOf(Item.class);
            items.add(ItemText.dynamo(((Item) record).attributes()));
        }
        return items;
    }

    private static List<SourceRecord> all(RecordSource records) throws IOException {
        List<SourceRecord> all = new ArrayList<>();
        for (SourceRecord record = records.next(); record != null; record = records.next()) {
            all.add(record);
        }
        return all;
    }
}
