package io.partita.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The one schema, in metadata and in statements. */
class PublicSchemaTest {
    private static Connection open(String properties) throws SQLException {
        Connection connection = DriverManager.getConnection("jdbc:partita:mem:?" + properties);
        try (Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE public.staff (id INT PRIMARY KEY, boss INT REFERENCES public.staff)");
            statement.execute("INSERT INTO public.staff VALUES (1, 1)");
        }
        return connection;
    }

    @Test
    void allMetadataAgrees() throws SQLException {
        String schema = "public";
        try (Connection connection = open("dialect=sql");
                Statement statement = connection.createStatement()) {

            DatabaseMetaData meta = connection.getMetaData();
            assertThat(connection.getSchema()).isEqualTo(schema);
            assertThat(meta.getSchemas().next()).isTrue();
            assertThat(meta.getTables(null, "other", "%", null).next()).isFalse();
            for (ResultSet listing : List.of(
                    meta.getTables(null, schema, "staff", null),
                    meta.getColumns(null, schema, "staff", "%"),
                    meta.getPrimaryKeys(null, schema, "staff"),
                    meta.getIndexInfo(null, schema, "staff", false, true),
                    meta.getImportedKeys(null, schema, "staff"),
                    meta.getFunctions(null, schema, "%"))) {
                assertThat(listing.next()).isTrue();
                assertThat(listing.getString(2)).isEqualTo(schema);
            }
            assertThat(statement
                            .executeQuery("SELECT id FROM staff")
                            .getMetaData()
                            .getSchemaName(1))
                    .isEqualTo(schema);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"dialect=sql", "dialect=postgresql"})
    void aTableTakesItsSchemaInEveryKindOfStatement(String properties) throws SQLException {
        try (Connection connection = open(properties);
                Statement statement = connection.createStatement()) {
            for (String sql : List.of(
                    "CREATE TABLE public (id INT PRIMARY KEY, n INT, INDEX by_n (n))",
                    "SELECT id FROM public.public.by_n",
                    "SELECT by_n.id FROM staff, public.by_n",
                    "BACKUP TABLE public.staff",
                    "RESTORE TABLE public.staff AS public.former FROM BACKUP",
                    "CREATE VIEW pairs AS SELECT former.boss FROM public.staff, public.former, public.staff s",
                    "ALTER TABLE public.former RENAME boss TO chief",
                    "ALTER TABLE public.former RENAME TO older",
                    "CREATE TEMPORARY TABLE older (id INT PRIMARY KEY)")) {
                statement.execute(sql);
            }
            for (String from : List.of(
                    "public.pairs WHERE boss = 1",
                    "public.staff, \"public\".older",
                    "(public.staff a JOIN public.staff b ON a.id = b.boss)")) {
                assertThat(statement.executeQuery("SELECT 1 FROM " + from).next())
                        .as(from)
                        .isTrue();
            }
            assertThatThrownBy(() -> statement.execute("COPY public.staff TO STDOUT"))
                    .hasMessageContaining("copyOut");
        }
    }
}
