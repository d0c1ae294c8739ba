package io.partita.shell.source;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.shell.json.ItemText;
import io.partita.shell.source.SourceRecord.Item;
import io.partita.shell.source.SourceRecord.Malformed;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One table in the forms in which spreadsheets, databases and data frames save it. */
class CsvFormsTest {
    private static final List<String> ITEMS = List.of(
            "{\"id\":\"c1\",\"name\":\"Ann, A\",\"price\":1250.5,\"active\":true}",
            "{\"id\":\"c2\",\"name\":\"Bob\",\"price\":8.95,\"active\":false}");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "id,name,price,active\nc1,\"Ann, A\",1250.5,true\nc2,Bob,8.95,false\n",
                "id;name;price;active\nc1;Ann, A;1250.5;true\nc2;Bob;8.95;false\n",
                "id\tname\tprice\tactive\r\nc1\tAnn, A\t1250.5\tTRUE\r\nc2\tBob\t8.95\tFALSE\r\n",
                "id|name|price|active\nc1|Ann, A|1250.5|True\nc2|Bob|8.95|False",
                "sep=;\r\nid;name;price;active\r\nc1;Ann, A;1250.5;true\r\nc2;Bob;8.95;false\r\n",
                "id,name,price,active\rc1,\"Ann, A\",1250.5,true\rc2,Bob,8.95,false\r",
                "id, name, price, active\nc1, \"Ann, A\", 1250.5, true\nc2, Bob, 8.95, false\n",
                """
                "id","name","price","active"
                "c1","Ann, A","1250.5","true"
                "c2","Bob","8.95","false"
                """,
                "id,name,price,active\nc1,\"Ann, A\",\"1,250.5\",true\nc2,Bob,8.95,false\n",
                "Customers,2025,March,\nid,name,price,active\nc1,\"Ann, A\",1250.5,true\nc2,Bob,8.95,false\n",
                "id;name;price;active\nc1;Ann, A;1250,5;true\nc2;Bob;8,95;false\n",
                "id;name;price;active\nc1;Ann, A;1.250,5;true\nc2;Bob;8,95;false\n",
                "id;name;price;active\nc1;Ann, A;1\u00A0250,5;true\nc2;Bob;8,95;false\n",
                "id,name,price,active\nc1,\"Ann, A\",1.2505E+03,true\nc2,Bob,8.95,false\n",
                ",id,name,price,active\n0,c1,\"Ann, A\",1250.5,true\n1,c2,Bob,8.95,false\n",
                "id,name,price,active,,\nc1,\"Ann, A\",1250.5,true,,\nc2,Bob,8.95,false,,\n,,,,,\n",
                "Customers 2025\n\nid,name,price,active\nc1,\"Ann, A\",1250.5,true\nc2,Bob,8.95,false\n",
                "Customers,,,\nExported,today,,\nid,name,price,active\nc1,\"Ann, A\",1250.5,true\nc2,Bob,8.95,false\n",
                "id\u00A0,name ,price ,active \nc1 ,\"Ann, A\", 1250.5 ,true\n   \nc2,Bob,8.95,false\n\n\n"
            })
    void readsTheSameItems(String text) throws IOException {
        assertThat(items(read(text, CsvOptions.DEFAULT))).isEqualTo(ITEMS);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            name;price, EUR~tea;1,5~cup;2,25     | {"name":"tea","price, EUR":1.5}
            w, kg;h, cm~1,5;2,5~3,5;4,5          | {"w, kg":1.5,"h, cm":2.5}
            Price list,~name,price~tea,1.5       | {"name":"tea","price":1.5}
            Price list~name,price~tea,1.5        | {"name":"tea","price":1.5}
            Prices;~March;~name;price~tea;1,5    | {"name":"tea","price":1.5}
            v~1.10~1.1                           | {"v":"1.10"}
            v~1.9~1.10                           | {"v":"1.9"}
            v~12.50~8.95~3                       | {"v":12.50}
            v~1.0~2.25                           | {"v":1.0}
            v~12E3~7                             | {"v":"12E3"}
            v~1234567890123456789012345678901234567891 | {"v":"1234567890123456789012345678901234567891"}
            country~NA                           | {"country":"NA"}
            day~31.03.2026~1.4.2026              | {"day":"2026-03-31"}
            day~31.03.2026~31.04.2026            | {"day":"31.03.2026"}
            """)
    void makesNoGuessThatLosesSomething(String file, String first) throws IOException {
        assertThat(items(read(file.replace('~', '\n'), CsvOptions.DEFAULT)).get(0))
                .isEqualTo(first);
    }

    @Test
    void readsWordsForNullAndShortNumbersInColumnsOfNumbers() throws IOException {
        ReadFile records = read("id,n,code\na,.5,NA\nb,NULL,DE\nc,N/A,FR\nd,-3,\n", CsvOptions.DEFAULT);

        assertThat(items(records))
                .containsExactly(
                        "{\"id\":\"a\",\"n\":0.5,\"code\":\"NA\"}",
                        "{\"id\":\"b\",\"n\":null,\"code\":\"DE\"}",
                        "{\"id\":\"c\",\"n\":null,\"code\":\"FR\"}",
                        "{\"id\":\"d\",\"n\":-3}");
    }

    @Test
    void saysWhyAColumnThatLooksNumericIsText() throws IOException {
        ReadFile measures = read("id,price\na,12.5\nb,soon\nc,8\n", CsvOptions.DEFAULT);
        assertThat(measures.notes())
                .containsExactly(
                        "column price was read as text, because line 3 has \"soon\"; --types price:number reads"
                                + " numbers, and reports such lines");
        assertThat(items(measures).get(0)).isEqualTo("{\"id\":\"a\",\"price\":\"12.5\"}");

        assertThat(read("id,zip\na,01234\nb,99999\n", CsvOptions.DEFAULT).notes())
                .containsExactly("column zip was read as text, because line 2 has \"01234\"; --types zip:number reads"
                        + " numbers, and reports such lines");
        assertThat(read("id,name\na,Ann\nb,Bob 2\n", CsvOptions.DEFAULT).notes())
                .isEmpty();
    }

    @Test
    void saysThatSpacesAreLeftOut() throws IOException {
        ReadFile records = read("id,name\na,Ann \nb,\" Bob\"\nc, 5\n", CsvOptions.DEFAULT);

        assertThat(records.notes())
                .containsExactly(
                        "line 2 has \"Ann \", which was read without its spaces; quotes around a field keep them");
        assertThat(items(records))
                .containsExactly(
                        "{\"id\":\"a\",\"name\":\"Ann\"}",
                        "{\"id\":\"b\",\"name\":\" Bob\"}",
                        "{\"id\":\"c\",\"name\":\"5\"}");
        assertThat(read("id, name\na, Ann\n", CsvOptions.DEFAULT).notes()).isEmpty();
    }

    @Test
    void asksWhatANumberMeansThatCanBeTwo() throws IOException {
        String text = "id;amount\na;1.250\nb;12\n";

        ReadFile unsure = read(text, CsvOptions.DEFAULT);
        assertThat(unsure.notes())
                .containsExactly("column amount was read as text: line 2 has \"1.250\", which may be 1.250 or 1250; say"
                        + " which with --decimal . or --decimal ,");
        assertThat(items(unsure).get(0)).isEqualTo("{\"id\":\"a\",\"amount\":\"1.250\"}");
        assertThat(items(read(text, decimals(DecimalStyle.COMMA))).get(0)).isEqualTo("{\"id\":\"a\",\"amount\":1250}");
        assertThat(items(read(text, decimals(DecimalStyle.POINT))).get(0)).isEqualTo("{\"id\":\"a\",\"amount\":1.250}");
        CsvOptions number = new CsvOptions(
                ';', true, List.of(), Map.of("amount", ColumnType.NUMBER), ColumnType.AUTO, CsvOptions.NULL_TEXT);
        assertThatThrownBy(() -> read(text, number)).hasMessageContaining("may be 1.250 or 1250");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2,375 1,5 0,25 k.A.   | 2.375
            2,375 - 1,5           | 2.375
            1.250 1.234,56 12,00€ | 1250
            2,375 1,5 0,25 3.5    | 2.375
            2,375 1,5 02,5        | 2.375
            2,375 1.5 0.25 ?      | 2375
            1.250 1.5 0.25 3,5    | 1.250
            """)
    void aStrayFieldDoesNotChangeTheOtherNumbersOfItsColumn(String fields, String first) throws IOException {
        assertThat(ItemText.plain(((Item) all(declaredNumbers(fields)).get(0)).attributes()))
                .isEqualTo("{\"id\":\"a\",\"kg\":" + first + "}");
    }

    @Test
    void aColumnWithBothSignsEquallyOftenSettlesNothing() {
        assertThatThrownBy(() -> declaredNumbers("2,375 1,5 1.5")).hasMessageContaining("may be 2375 or 2.375");
    }

    private static ReadFile declaredNumbers(String fields) throws IOException {
        return read(
                "id;kg\na;" + fields.replace(" ", "\nb;") + "\n",
                new CsvOptions(
                        ';', true, List.of(), Map.of("kg", ColumnType.NUMBER), ColumnType.AUTO, CsvOptions.NULL_TEXT));
    }

    /** Another column proves how the file writes numbers. */
    @Test
    void readsAllNumbersOfAFileInOneStyle() throws IOException {
        ReadFile records = read("id;stock;price\na;1.020;12,5\nb;7;8,95\n", CsvOptions.DEFAULT);

        assertThat(records.notes()).singleElement().asString().contains("decimal comma", "line 2 has \"12,5\"");
        assertThat(items(records).get(0)).isEqualTo("{\"id\":\"a\",\"stock\":1020,\"price\":12.5}");
    }

    /** An export puts texts into quotes and nothing else, so that numbers and texts may share a column. */
    @Test
    void keepsTextsApartFromNumbersInAnExport() throws IOException {
        assertThat(items(read(
                        "id,v\n\"1\",7\n\"2\",\"7\"\n\"3\",\"1,250.50\"\n\"4\",\"{\"\"a\"\":1}\"\n",
                        CsvOptions.DEFAULT)))
                .containsExactly(
                        "{\"id\":\"1\",\"v\":7}",
                        "{\"id\":\"2\",\"v\":\"7\"}",
                        "{\"id\":\"3\",\"v\":\"1,250.50\"}",
                        "{\"id\":\"4\",\"v\":\"{\\\"a\\\":1}\"}");
    }

    @Test
    void readsTheCellsOfTheDynamoDbConsole() throws IOException {
        String text = "\"pk\",\"lines\",\"address\"\n\"a\",\"[{\"\"M\"\":{\"\"qty\"\":{\"\"N\"\":\"\"2\"\"}}}]\","
                + "\"{\"\"city\"\":{\"\"S\"\":\"\"Köln\"\"}}\"\n\"b\",\"[]\",\"\"\n";

        assertThat(items(read(text, CsvOptions.DEFAULT)))
                .containsExactly(
                        "{\"pk\":\"a\",\"lines\":[{\"qty\":2}],\"address\":{\"city\":\"Köln\"}}",
                        "{\"pk\":\"b\",\"lines\":[]}");
    }

    @Test
    void refusesWhatFitsNoTable() throws IOException {
        assertThatThrownBy(() -> read("Sales,,\nid,2025,2026\na,1,2\n", CsvOptions.DEFAULT))
                .hasMessageContaining("looks like a title");
        assertThatThrownBy(() -> read("Teas,\nname,kind\nAssam,black\n", CsvOptions.DEFAULT))
                .hasMessageContaining("looks like a title");
        assertThatThrownBy(() -> read("id;price\na;1,5\nb;2,5\n", separator(',')))
                .hasMessageContaining("there are 1 columns, [id;price], but line 2 has 2 fields");

        CsvFile unsplit = new CsvFile(
                () -> FileSample.of(new ByteArrayInputStream("id;n\na;1\n".getBytes(UTF_8)), null),
                separator(','),
                false);
        assertThatThrownBy(() -> unsplit.requireColumns(List.of("id")))
                .hasMessageContaining("the file has no column \"id\"")
                .hasMessageContaining("--separator");
    }

    /** A column without a name may be empty as far as the sample goes, and have a value later. */
    @Test
    void reportsAValueWithoutAName() throws IOException {
        String many = "a,1,\n".repeat(FileSample.LENGTH / 4);
        List<SourceRecord> records = all(read("id,n,\n" + many + "c,3,x\n", CsvOptions.DEFAULT));

        assertThat(records.get(records.size() - 1))
                .isEqualTo(new Malformed(
                        FileSample.LENGTH / 4 + 2L, "field 3 has the value \"x\", but its column has no name"));
        assertThat(read("id,n,\na,1,x\n", CsvOptions.DEFAULT).notes())
                .anyMatch(note -> note.contains("is called column_3"));
    }

    @Test
    void takesTheNamesOfTheTable() throws IOException {
        CsvOptions known = new CsvOptions(
                ',', true, List.of(), Map.of("id", ColumnType.TEXT), ColumnType.AUTO, CsvOptions.NULL_TEXT);
        ReadFile records = read("ID,n\n7,1\n", known);

        assertThat(records.notes()).containsExactly("column ID is id in the table");
        assertThat(items(records)).containsExactly("{\"id\":\"7\",\"n\":1}");
    }

    @Test
    void readsSetsThatAreDeclared() throws IOException {
        CsvOptions types = new CsvOptions(
                ',',
                true,
                List.of(),
                Map.of("tags", ColumnType.STRING_SET, "days", ColumnType.NUMBER_SET, "sale", ColumnType.BOOLEAN),
                ColumnType.AUTO,
                CsvOptions.NULL_TEXT);

        assertThat(items(read(
                        "id,tags,days,sale\na,\"[\"\"red\"\",\"\"gift\"\"]\",\"[1,2.5]\",yes\nb,\"\",,no\n", types)))
                .containsExactly(
                        "{\"id\":\"a\",\"tags\":[\"red\",\"gift\"],\"days\":[1,2.5],\"sale\":true,"
                                + "\"$types\":{\"tags\":\"SS\",\"days\":\"NS\"}}",
                        "{\"id\":\"b\",\"sale\":false}");
    }

    private static CsvOptions decimals(DecimalStyle style) {
        return new CsvOptions(
                CsvOptions.ANY_SEPARATOR,
                true,
                List.of(),
                Map.of(),
                ColumnType.AUTO,
                CsvOptions.NULL_TEXT,
                style,
                false,
                Set.of());
    }

    private static CsvOptions separator(char separator) {
        return new CsvOptions(separator, true, List.of(), Map.of(), ColumnType.AUTO, CsvOptions.NULL_TEXT);
    }

    private static ReadFile read(String text, CsvOptions options) throws IOException {
        return ReadFile.of("a.csv", text.getBytes(UTF_8), options);
    }

    private static List<String> items(RecordSource records) throws IOException {
        List<String> items = new ArrayList<>();
        for (SourceRecord record : all(records)) {
            assertThat(record).isInstanceOf(Item.class);
            items.add(ItemText.plain(((Item) record).attributes()));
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
