package io.partita.tck.jdbc;

import java.io.BufferedReader;
import java.sql.Array;
import java.sql.Blob;
import java.sql.Clob;
import java.sql.Connection;
import java.sql.NClob;
import java.sql.ResultSet;
import java.sql.SQLXML;
import java.sql.Types;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import javax.xml.transform.dom.DOMSource;
import javax.xml.transform.stream.StreamSource;
import org.jspecify.annotations.Nullable;

/** Chapter 16, large objects and arrays, and the records that stand in for structured types. */
final class AdvancedTypes extends Section {
    record Line(String article, int count) {
        Line {
            if (count < 0) {
                throw new IllegalArgumentException("negative count");
            }
        }
    }

    record Order(
            long id,
            UUID token,
            DayOfWeek day,
            @Nullable LocalDate shipped,
            List<Line> lines,
            Set<Integer> codes,
            Map<String, Long> totals) {}

    @Check
    void textIsReadAsXml() throws Exception {
        SQLXML xml = stored("<a>ö</a>").getSQLXML("v");
        equal(xml.getString(), "<a>ö</a>");
        equal(xml.getBinaryStream().readAllBytes().length, 9);
        equal(new BufferedReader(xml.getSource(StreamSource.class).getReader()).readLine(), "<a>ö</a>");
        refused("HYC00", () -> xml.getSource(DOMSource.class));
        xml.free();
        refused("55000", xml::getString);
        equal(first("SELECT notes FROM people").getSQLXML(1), null);
    }

    @Check
    void aListOfADocumentIsJsonInTheDialectPostgresql() throws Exception {
        stored(List.of(1, "a"));
        Connection postgresql = connect("&dialect=postgresql");
        ResultSet row = postgresql.createStatement().executeQuery("SELECT v, ARRAY['a'] AS w FROM things");
        yes(row.next());
        equal(columns(row.getMetaData()), "v jsonb; w _text");
        equal(row.getObject("v"), "[1,\"a\"]");
        yes(row.getObject("w") instanceof Array);
        equal(text(postgresql.getMetaData().getColumns(null, null, "things", "v"), "TYPE_NAME"), "jsonb");
    }

    @Check
    void blobs() throws Exception {
        Blob blob = connection.createBlob();
        equal(blob.setBytes(1, new byte[] {1, 2, -3}), 3);
        equal(blob.setBytes(3, new byte[] {9, -1, 4, 9}, 1, 2), 2);
        blob.setBinaryStream(5).write(new byte[] {-128});
        Blob read = stored(blob).getBlob("v");
        equal(read.length(), 5L);
        equal(read.getBytes(2, 99), new byte[] {2, -1, 4, -128});
        equal(read.getBinaryStream(3, 2).readAllBytes(), new byte[] {-1, 4});
        equal(read.position(new byte[] {-1, 4}, 1), 3L);
        equal(read.position(blob, 2), -1L);
        read.truncate(1);
        equal(read.getBinaryStream().readAllBytes(), new byte[] {1});
        yes(connection.getMetaData().locatorsUpdateCopy());
        equal(query("SELECT v FROM things"), "0102ff0480");
        refused("22023", () -> read.getBytes(0, 1));
        refused("22023", () -> read.getBytes(1, -1));
        refused("22023", () -> read.getBinaryStream(1, 2));
        refused("22023", () -> read.setBytes(3, new byte[1]));
        refused("22023", () -> read.truncate(2));
        refused("22001", () -> read.setBytes(2, new byte[400 * 1024]));
        read.free();
        read.free();
        refused("55000", () -> read.length());
    }

    @Check
    void clobs() throws Exception {
        Clob clob = connection.createClob();
        equal(clob.setString(1, "größe"), 5);
        equal(clob.setString(1, "xGx", 1, 1), 1);
        clob.setCharacterStream(6).write(" €");
        clob.setAsciiStream(8).write('!');
        NClob read = stored(clob).getNClob("v");
        equal(read.length(), 8L);
        equal(read.getSubString(1, 99), "Größe €!");
        equal(read.getSubString(9, 1), "");
        equal(read.position("€", 1), 7L);
        equal(read.position(clob, 1), 1L);
        equal(read.position("x", 99), -1L);
        equal(new BufferedReader(read.getCharacterStream(3, 2)).readLine(), "öß");
        read.truncate(2);
        equal(read.getAsciiStream().readAllBytes(), new byte[] {'G', 'r'});
        refused("22023", () -> read.getSubString(Long.MAX_VALUE, 1));
        refused("22023", () -> read.setString(1, "x", 1, Integer.MAX_VALUE));
        refused("22023", () -> read.position("x", 0));
        read.free();
        refused("55000", () -> stored(read));
        equal(stored(connection.createNClob()).getObject(1, Clob.class).getSubString(1, 0), "");
    }

    @Check
    void arrays() throws Exception {
        Array numbers = connection.createArrayOf("integer", new Object[] {1, null, 3});
        equal(numbers.getBaseType(), Types.INTEGER);
        equal(numbers.getArray().getClass(), Integer[].class);
        ResultSet row = stored(numbers);
        equal(row.getArray(1).getBaseTypeName(), "DECIMAL");
        equal(row.getObject(1, Long[].class), new Long[] {1L, null, 3L});
        refused("22018", () -> row.getObject(1, int[].class));
        equal(
                text(prepare("SELECT name FROM people WHERE id IN (?) ORDER BY id", numbers)
                        .executeQuery()),
                "Ada; Cy");
        Array texts = stored(List.of("a", "b", "c")).getArray("v");
        equal(texts.getArray().getClass(), String[].class);
        equal(texts.getArray(2, 9), new String[] {"b", "c"});
        equal(text(texts.getResultSet(2, 2)), "2 b; 3 c");
        refused("22023", () -> texts.getArray(0, 1));
        texts.free();
        refused("55000", () -> texts.getArray());
        equal(stored(List.of(1, "a")).getArray(1).getBaseType(), Types.OTHER);
        refused("07006", () -> stored("text").getArray(1));
    }

    @Check
    void records() throws Exception {
        Order order = new Order(
                1,
                new UUID(1, 2),
                DayOfWeek.FRIDAY,
                null,
                List.of(new Line("tea", 2)),
                Set.of(7, 8),
                Map.of("net", 9L));
        equal(update("INSERT INTO things VALUE ?", order), 1);
        equal(query("SELECT lines[0].article, day FROM things"), "tea FRIDAY");
        equal(first("SELECT t FROM things t").getObject(1, Order.class), order);
        equal(
                first("SELECT lines FROM things").getObject(1, Line[].class),
                order.lines().toArray());
        equal(stored(Map.of("count", 1, "other", 2)).getObject(1, Line.class), new Line(null, 1));
        yes(refused("22018", () -> stored(Map.of("article", "x")).getObject(1, Line.class))
                .getMessage()
                .contains("Line.count"));
        refused("22023", () -> stored(Map.of("count", -1)).getObject(1, Line.class));
        refused("07006", () -> stored(1).getObject(1, Line.class));
        refused("22018", () -> stored("Someday").getObject(1, DayOfWeek.class));
        List<Object> cycle = new ArrayList<>();
        cycle.add(connection.createArrayOf("ANY", new Object[] {cycle}));
        refused("22001", () -> stored(cycle));
    }
}
