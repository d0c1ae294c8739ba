package io.partita.engine.server.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.airlift.compress.zstd.ZstdOutputStream;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.tck.fixtures.RandomItems;
import io.partita.tck.fixtures.Seeds;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PipedInputStream;
import java.io.SequenceInputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Files as people and other programs write them. An outcome is the key of an item, a bad item, or the end of what can be parsed. */
@Tag("ci")
final class ItemFileTest {
    private static final String LINE = "{\"Item\":{\"id\":{\"N\":\"%s\"}}}\n";

    private static ItemFile file(String format, String compression, InputStream bytes) {
        return new ItemFile(
                bytes,
                new ItemFile.Form(
                        format, compression, ',', List.of(), Map.of("id", AttributeType.N, "raw", AttributeType.B)));
    }

    private static List<String> outcomes(String format, String compression, InputStream bytes) {
        ItemFile file = file(format, compression, bytes);
        List<String> outcomes = new ArrayList<>();
        while (true) {
            try {
                Item item = file.next();
                if (item == null) {
                    return outcomes;
                }
                outcomes.add(((AttributeValue.NumberValue) item.get("id")).text());
            } catch (IllegalArgumentException bad) {
                outcomes.add("bad");
            } catch (IOException unparsable) {
                outcomes.add("end: " + unparsable.getMessage());
                return outcomes;
            }
        }
    }

    private static List<String> outcomes(String format, String compression, byte[] bytes) {
        return outcomes(format, compression, new ByteArrayInputStream(bytes));
    }

    private static List<String> outcomes(String format, String text) {
        return outcomes(format, "NONE", text.getBytes(StandardCharsets.UTF_8));
    }

    private static Item first(String format, String text) throws IOException {
        return file(format, "NONE", new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)))
                .next();
    }

    @Test
    void aBadItemInTheMiddleIsPassedOverAndBrokenSyntaxEndsTheFile() {
        assertThat(outcomes(
                        "DYNAMODB_JSON",
                        LINE.formatted(1) + LINE.formatted("x")
                                + "{\"Item\":{\"id\":{\"N\":[{}]}}}\n[1]\n{\"item\":{}}\n\r\n" + LINE.formatted(2)
                                + "{oops\n" + LINE.formatted(3)))
                .containsExactly("1", "bad", "bad", "bad", "bad", "2", "end: The file is not JSON in line 8");
        assertThat(
                        outcomes(
                                "ION",
                                "{Item:{id:1}} {Item:{id:1d999}} {Item:{id:2,s:$dynamodb_SS::[1]}} {Item:{id:2,s:$dynamodb_NS::[]}} {Item:{id:nan}} 5 {Item:{id:3.}} {Item:{id:"))
                .containsExactly(
                        "1", "bad", "bad", "bad", "bad", "bad", "3", "end: The file is not Ion: a value is malformed");
        assertThat(outcomes("CSV", "id,v\n1,a\nx,b\n2\n\n,\n 3 ,\"c\n,d\"\n4,\"open"))
                .startsWith("1", "bad", "bad", "3")
                .hasSize(5)
                .last()
                .asString()
                .startsWith("end: ");
    }

    @Test
    void aFileMayHaveAByteOrderMarkAndAnyLineBreak() {
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            for (String lineBreak : List.of("\n", "\r\n", "\r")) {
                assertThat(outcomes(
                                "CSV",
                                "NONE",
                                "\uFEFFid,v\n1,ü\n2,b".replace("\n", lineBreak).getBytes(charset)))
                        .containsExactly("1", "2");
                assertThat(outcomes(
                                "DYNAMODB_JSON",
                                "NONE",
                                ("\uFEFF" + LINE.formatted(1) + LINE.formatted(2))
                                        .replace("\n", lineBreak)
                                        .getBytes(charset)))
                        .containsExactly("1", "2");
            }
        }
        assertThat(outcomes("ION", "\uFEFF{Item:{id:1}}")).containsExactly("1");
        assertThat(outcomes("CSV", "NONE", "id,v\n1,ü\n".getBytes(StandardCharsets.ISO_8859_1)))
                .containsExactly("end: The file is not in UTF-8; save it in that encoding");
    }

    @Test
    void onlyKeysHaveTypesInCsvAndAnEmptyFieldIsNoAttribute() throws IOException {
        assertThat(first("CSV", "id,raw,n,empty\n1e2,AQ==,007,\n").attributes())
                .isEqualTo(Map.of(
                        "id",
                        AttributeValue.of(100),
                        "raw",
                        AttributeValue.of(new byte[] {1}),
                        "n",
                        AttributeValue.of("007")));
    }

    @Test
    void ionHasTheSpellingsOfTheService() throws IOException {
        Item item = first(
                "ION",
                "$ion_1_0 {\n Item:{ Tags:$dynamodb_SS::[\"a\"], id:6d2, 'odd name':{{AQ==}}, z:null.string, at:2026-05-17T }\n}");
        assertThat(item.attributes())
                .isEqualTo(Map.of(
                        "Tags",
                        AttributeValue.StringSetValue.of(List.of("a")),
                        "id",
                        AttributeValue.of(600),
                        "odd name",
                        AttributeValue.of(new byte[] {1}),
                        "z",
                        AttributeValue.nullValue(),
                        "at",
                        AttributeValue.of("2026-05-17")));

        ByteArrayOutputStream line = new ByteArrayOutputStream();
        IonItems.write(
                line,
                Map.of("Item", Item.of(new TreeMap<>(Map.of("Tags", item.get("Tags"), "id", AttributeValue.of(103))))));
        assertThat(line.toString(StandardCharsets.UTF_8))
                .isEqualTo("$ion_1_0 {Item:{Tags:$dynamodb_SS::[\"a\"],id:103.}}\n");
    }

    @Test
    void everyItemComesBackFromBothFormats() throws IOException {
        RandomItems items = new RandomItems(new Random(Seeds.orElse(1)));
        for (int i = 0; i < 300; i++) {
            Item item = items.item();
            ByteArrayOutputStream json = new ByteArrayOutputStream();
            ByteArrayOutputStream ion = new ByteArrayOutputStream();
            JsonLineItems.write(json, Map.of("Item", item));
            IonItems.write(ion, Map.of("Item", item));
            assertThat(first("DYNAMODB_JSON", json.toString(StandardCharsets.UTF_8)))
                    .isEqualTo(item);
            assertThat(first("ION", ion.toString(StandardCharsets.UTF_8))).isEqualTo(item);
        }
    }

    @Test
    void compressedFilesAreUnpackedAndAWrongSettingNamesTheCure() throws IOException {
        ByteArrayOutputStream gzip = new ByteArrayOutputStream();
        for (int id : List.of(1, 2)) {
            try (OutputStream member = new GZIPOutputStream(gzip)) {
                member.write(LINE.formatted(id).getBytes(StandardCharsets.UTF_8));
            }
        }
        ByteArrayOutputStream zstd = new ByteArrayOutputStream();
        try (OutputStream frame = new ZstdOutputStream(zstd)) {
            frame.write(LINE.formatted(1).getBytes(StandardCharsets.UTF_8));
        }

        assertThat(outcomes("DYNAMODB_JSON", "GZIP", gzip.toByteArray())).containsExactly("1", "2");
        assertThat(outcomes("DYNAMODB_JSON", "ZSTD", zstd.toByteArray())).containsExactly("1");
        assertThat(outcomes("ION", "NONE", gzip.toByteArray()))
                .containsExactly("end: The file is compressed; set InputCompressionType to GZIP");
        assertThat(outcomes("CSV", "ZSTD", gzip.toByteArray()))
                .singleElement()
                .asString()
                .startsWith("end: The file is not in the format ZSTD");
        assertThat(outcomes("CSV", "GZIP", new byte[0])).isEmpty();
    }

    @Test
    void sizeAndDepthAreBounded() {
        Map.of("DYNAMODB_JSON", "{\"Item\":{\"id\":{\"S\":\"", "ION", "{Item:{id:\"", "CSV", "id\n\"")
                .forEach((format, start) -> assertThat(
                                outcomes(format, start + "x".repeat(ItemFile.MAX_ITEM_BYTES + 200_000)))
                        .singleElement()
                        .asString()
                        .startsWith("end: "));
        assertThat(outcomes("ION", "[".repeat(100_000)))
                .containsExactly("end: A value is nested more deeply than any item");
        assertThat(outcomes("DYNAMODB_JSON", "[".repeat(100_000)))
                .singleElement()
                .asString()
                .startsWith("end: ");
    }

    @Test
    void numbersAndValuesOfIonAreBounded() {
        assertThat(outcomes("ION", "{Item:{id:1,a:[" + "{},".repeat(500_000) + "]}}"))
                .containsExactly("end: A struct has more values than any item");
        assertThat(outcomes("ION", "{Item:{id:1" + "0".repeat(1_000) + "}}"))
                .containsExactly("end: A number is far longer than any of an item");
        for (String start : List.of("1", "1.", "0x1", "2026-05-17T09:30:00.")) {
            assertThat(outcomes("ION", "{Item:{id:" + start + "0".repeat(5_000_000) + "}}"))
                    .containsExactly("end: The file is not Ion: a value is larger than any item");
        }
        assertThat(outcomes("ION", "{Item:{id:1,s:\"" + "0".repeat(400_000) + "\"}}"))
                .containsExactly("1");
    }

    @Test
    void aLargeWindowOfZstandardIsRefusedInAnyFrame() throws IOException {
        ByteArrayOutputStream frames = new ByteArrayOutputStream();
        for (int lines : List.of(1, 300_000)) {
            try (OutputStream frame = new ZstdOutputStream(frames)) {
                frame.write(LINE.formatted(1).repeat(lines).getBytes(StandardCharsets.UTF_8));
            }
        }
        assertThat(outcomes("DYNAMODB_JSON", "ZSTD", frames.toByteArray()))
                .hasSize(300_001)
                .containsOnly("1");

        for (String header : List.of("28b52ffd00a0", "28b52ffda000000040", "28b52ffde0ffffffffffffffff")) {
            ByteArrayOutputStream file = new ByteArrayOutputStream();
            frames.writeTo(file);
            file.write(HexFormat.of().parseHex(header + "02001041".repeat(100)));
            assertThat(outcomes("DYNAMODB_JSON", "ZSTD", file.toByteArray()))
                    .last()
                    .asString()
                    .contains("window of more than 8 MB");
        }
    }

    @Test
    void noMessageQuotesTheData() {
        assertThat(outcomes("DYNAMODB_JSON", "{\"Item\":5,\"x\":secret}"))
                .containsExactly("end: The file is not JSON in line 1");
    }

    @Test
    void aFailureOfTheBucketIsNoBadItem() {
        Map.of("DYNAMODB_JSON", LINE.formatted(1), "ION", "{Item:{id:1}}\n", "CSV", "id\n1\n")
                .forEach((format, line) -> {
                    InputStream broken = new SequenceInputStream(
                            new ByteArrayInputStream(line.repeat(20_000).getBytes(StandardCharsets.UTF_8)),
                            new PipedInputStream());
                    assertThat(catchThrowableOfType(StoreException.class, () -> outcomes(format, "NONE", broken))
                                    .code())
                            .isEqualTo(ErrorCode.UNAVAILABLE);
                });
    }
}
