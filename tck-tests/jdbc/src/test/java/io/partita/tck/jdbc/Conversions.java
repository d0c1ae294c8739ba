package io.partita.tck.jdbc;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.StringReader;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.sql.Date;
import java.sql.JDBCType;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Time;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.MonthDay;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.Calendar;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TimeZone;
import java.util.UUID;

/** Appendix B, the tables of conversions. */
final class Conversions extends Section {
    private static final LocalDateTime NOON = LocalDateTime.of(2024, 5, 17, 12, 0);

    private interface Setter<T> {
        void set(T target) throws SQLException;
    }

    private static InputStream bytes() {
        return new ByteArrayInputStream(new byte[] {'a', 'b', 'c'});
    }

    private void binds(Setter<PreparedStatement> setter, String expected) throws SQLException {
        update("UPSERT INTO things (id) VALUES (1)");
        PreparedStatement write = prepare("UPDATE things SET v = ? WHERE id = 1 RETURNING v");
        setter.set(write);
        equal(text(write.executeQuery()), expected);
    }

    private void updates(Setter<ResultSet> setter, String expected) throws SQLException {
        update("UPSERT INTO things (id) VALUES (1)");
        String select = "SELECT id, v FROM things WHERE id = 1";
        ResultSet row = connection
                .prepareStatement(select, ResultSet.TYPE_FORWARD_ONLY, ResultSet.CONCUR_UPDATABLE)
                .executeQuery();
        row.next();
        setter.set(row);
        row.updateRow();
        equal(query(select), "1 " + expected);
    }

    @Check
    void setters() throws Exception {
        binds(write -> write.setBoolean(1, true), "true");
        binds(write -> write.setByte(1, (byte) -1), "-1");
        binds(write -> write.setShort(1, (short) 300), "300");
        binds(write -> write.setInt(1, 70_000), "70000");
        binds(write -> write.setLong(1, Long.MAX_VALUE), "9223372036854775807");
        binds(write -> write.setFloat(1, 0.1f), "0.1");
        binds(write -> write.setDouble(1, 0.25), "0.25");
        binds(write -> write.setBigDecimal(1, BigDecimal.TEN), "10");
        binds(write -> write.setString(1, "é"), "é");
        binds(write -> write.setNString(1, "€"), "€");
        binds(write -> write.setBytes(1, new byte[] {1}), "01");
        binds(write -> write.setDate(1, Date.valueOf("2024-05-17")), "2024-05-17");
        binds(write -> write.setTime(1, Time.valueOf("09:30:15")), "09:30:15");
        binds(write -> write.setTimestamp(1, Timestamp.valueOf(NOON)), "2024-05-17T12:00:00");
        binds(write -> write.setAsciiStream(1, bytes()), "abc");
        binds(write -> write.setAsciiStream(1, bytes(), 2), "ab");
        binds(write -> write.setBinaryStream(1, bytes()), "616263");
        binds(write -> write.setBinaryStream(1, bytes(), 2L), "6162");
        binds(write -> write.setCharacterStream(1, new StringReader("abc")), "abc");
        binds(write -> write.setNCharacterStream(1, new StringReader("abc"), 1L), "a");
        binds(write -> write.setBlob(1, bytes(), 1L), "61");
        binds(write -> write.setClob(1, new StringReader("abc"), 2L), "ab");
        binds(write -> write.setObject(1, "1.255", JDBCType.DECIMAL, 2), "1.26");
        binds(write -> write.setObject(1, new StringReader("abc"), JDBCType.VARCHAR, 2), "ab");
        binds(write -> write.setObject(1, NOON, JDBCType.DATE), "2024-05-17");
        binds(write -> write.setObject(1, 1, JDBCType.BOOLEAN), "true");
        binds(write -> write.setObject(1, null), "null");
    }

    @Check
    void updaters() throws Exception {
        updates(row -> row.updateBoolean("v", true), "true");
        updates(row -> row.updateByte("v", (byte) -1), "-1");
        updates(row -> row.updateShort("v", (short) 300), "300");
        updates(row -> row.updateInt("v", 70_000), "70000");
        updates(row -> row.updateLong("v", Long.MAX_VALUE), "9223372036854775807");
        updates(row -> row.updateFloat("v", 0.1f), "0.1");
        updates(row -> row.updateDouble("v", 0.25), "0.25");
        updates(row -> row.updateBigDecimal("v", BigDecimal.TEN), "10");
        updates(row -> row.updateString("v", "é"), "é");
        updates(row -> row.updateNString("v", "€"), "€");
        updates(row -> row.updateBytes("v", new byte[] {1}), "01");
        updates(row -> row.updateDate("v", Date.valueOf("2024-05-17")), "2024-05-17");
        updates(row -> row.updateTime("v", Time.valueOf("09:30:15")), "09:30:15");
        updates(row -> row.updateTimestamp("v", Timestamp.valueOf(NOON)), "2024-05-17T12:00:00");
        updates(row -> row.updateAsciiStream("v", bytes()), "abc");
        updates(row -> row.updateAsciiStream("v", bytes(), 2), "ab");
        updates(row -> row.updateBinaryStream("v", bytes()), "616263");
        updates(row -> row.updateBinaryStream("v", bytes(), 2L), "6162");
        updates(row -> row.updateCharacterStream("v", new StringReader("abc")), "abc");
        updates(row -> row.updateNCharacterStream("v", new StringReader("abc"), 1L), "a");
        updates(row -> row.updateBlob("v", bytes(), 1L), "61");
        updates(row -> row.updateClob("v", new StringReader("abc"), 2L), "ab");
        updates(row -> row.updateObject("v", "1.255", JDBCType.DECIMAL, 2), "1.26");
        updates(row -> row.updateObject("v", new StringReader("abc"), JDBCType.VARCHAR, 2), "ab");
        updates(row -> row.updateObject("v", NOON, JDBCType.DATE), "2024-05-17");
        updates(row -> row.updateObject("v", 1, JDBCType.BOOLEAN), "true");
        updates(row -> row.updateObject("v", null), "null");
    }

    @Check
    void objectsComeBackAsTheyWereStored() throws Exception {
        for (Object value : List.of(
                "text",
                'c',
                true,
                (byte) 1,
                (short) 2,
                3,
                4L,
                0.1f,
                0.2,
                new BigDecimal("1234567890123456789.1234567890123456789"),
                BigInteger.TEN.pow(30),
                new byte[] {0, -1},
                new int[][] {{1}, {2, 3}},
                Date.valueOf("1999-12-31"),
                Time.valueOf("23:59:59"),
                Timestamp.valueOf(NOON.withNano(1)),
                NOON,
                NOON.toLocalDate(),
                NOON.toLocalTime(),
                NOON.toInstant(ZoneOffset.UTC),
                NOON.atOffset(ZoneOffset.UTC),
                NOON.atZone(ZoneOffset.UTC),
                OffsetTime.parse("09:30+02:00"),
                Year.of(2024),
                YearMonth.from(NOON),
                MonthDay.from(NOON),
                Duration.ofMillis(1_500),
                Period.ofDays(3),
                ZoneOffset.ofHours(2),
                new UUID(1, 2),
                URI.create("urn:a:b"),
                DayOfWeek.MONDAY)) {
            equal(stored(value).getObject("v", value.getClass()), value);
        }
        equal(stored(Map.of("a", List.of(true))).getObject(1, Map.class), Map.of("a", List.of(true)));
        equal(stored(List.of("a", "a")).getObject(1, List.class), List.of("a", "a"));
        equal(stored(Set.of("a", "b")).getObject(1, Set.class), Set.of("a", "b"));
        equal(stored(7).getObject(1, int.class), 7);
        refused("07006", () -> stored(new Object()));
        refused("07006", () -> stored(1).getObject(1, Thread.class));
        refused("22003", () -> stored(Double.NaN));
        refused("22018", () -> stored("x").getObject(1, UUID.class));
        refused("22018", () -> stored("x").getObject(1, Duration.class));
    }

    @Check
    void numbersTextsAndBooleansConvertToEachOther() throws Exception {
        for (Object one : List.of(1, "1", true)) {
            ResultSet row = stored(one);
            equal(row.getByte(1), (byte) 1);
            equal(row.getShort(1), (short) 1);
            equal(row.getInt(1), 1);
            equal(row.getLong(1), 1L);
            equal(row.getFloat(1), 1f);
            equal(row.getDouble(1), 1d);
            equal(row.getBigDecimal(1), BigDecimal.ONE);
            yes(row.getBoolean(1));
            equal(row.getString(1), one.toString());
        }
        refused("22003", () -> stored(128).getByte(1));
        refused("22003", () -> stored(32_768).getShort(1));
        refused("22003", () -> stored(1L << 31).getInt(1));
        refused("22003", () -> stored(1.5).getLong(1));
        refused("22003", () -> stored(1e100).getFloat(1));
        refused("22018", () -> stored("x").getInt(1));
        refused("22007", () -> stored("x").getDate(1));
        refused("07006", () -> stored(new byte[1]).getInt(1));
        refused("07006", () -> stored(true).getTimestamp(1));
    }

    @Check
    void targetTypes() throws Exception {
        PreparedStatement select = prepare("SELECT ?");
        Map<Object, List<JDBCType>> results = Map.of(
                BigDecimal.ONE,
                List.of(
                        JDBCType.TINYINT,
                        JDBCType.SMALLINT,
                        JDBCType.INTEGER,
                        JDBCType.BIGINT,
                        JDBCType.REAL,
                        JDBCType.FLOAT,
                        JDBCType.DOUBLE,
                        JDBCType.DECIMAL,
                        JDBCType.NUMERIC),
                true,
                List.of(JDBCType.BIT, JDBCType.BOOLEAN),
                "1",
                List.of(JDBCType.CHAR, JDBCType.VARCHAR, JDBCType.LONGVARCHAR));
        for (Object value : List.of("1", 1L, 1.0)) {
            for (Object expected : results.keySet()) {
                for (JDBCType type : results.get(expected)) {
                    select.setObject(1, value, type);
                    ResultSet row = select.executeQuery();
                    row.next();
                    equal(row.getObject(1), expected);
                }
            }
        }
        refused("22003", () -> select.setObject(1, 128, Types.TINYINT));
        refused("22023", () -> select.setBinaryStream(1, bytes(), 4));
    }

    @Check
    void calendarsAndZones() throws Exception {
        Calendar tokyo = Calendar.getInstance(TimeZone.getTimeZone("Asia/Tokyo"));
        Instant moment = Instant.parse("2024-05-17T03:00:00Z");
        equal(stored(NOON).getTimestamp(1, tokyo).toInstant(), moment);
        binds(write -> write.setTimestamp(1, Timestamp.from(moment), tokyo), "2024-05-17T12:00:00");
        equal(stored(moment).getObject(1, Calendar.class).toInstant(), moment);
        connection = connect("&timeZone=Asia/Tokyo");
        equal(stored(moment).getObject(1, LocalDateTime.class), NOON);
        equal(stored(List.of(Timestamp.from(moment))).getObject(1, Instant[].class), new Instant[] {moment});
    }
}
