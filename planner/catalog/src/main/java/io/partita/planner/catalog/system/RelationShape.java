package io.partita.planner.catalog.system;

import io.partita.planner.values.type.CatalogForm;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The name and the columns that a relation of the catalog has in PostgreSQL, as {@code relations.txt} lists them.
 *
 * @param oid 0 unless it is a table of {@code pg_catalog}. Clients have those numbers in their code
 */
record RelationShape(String name, long oid, List<Slot> slots, List<Slot> ownSlots) {
    /** A column, and its value unless the definition of a view gives one. */
    record Slot(ColumnDescription column, @Nullable Object blank) {}

    static List<RelationShape> readAll() {
        try (InputStream resource = Objects.requireNonNull(RelationShape.class.getResourceAsStream("relations.txt"))) {
            List<RelationShape> shapes = new ArrayList<>();
            new String(resource.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .forEach(line -> {
                        String[] words = line.strip().split(" ", -1);
                        if (line.startsWith(" ")) {
                            RelationShape shape = shapes.get(shapes.size() - 1);
                            for (String word : words) {
                                (word.startsWith("+") ? shape.ownSlots : shape.slots).add(slot(word.replace("+", "")));
                            }
                        } else {
                            shapes.add(new RelationShape(
                                    words[0],
                                    words.length > 1 ? Long.parseLong(words[1]) : 0,
                                    new ArrayList<>(),
                                    new ArrayList<>()));
                        }
                    });
            return shapes;
        } catch (IOException unreadable) {
            throw new UncheckedIOException("the resource relations.txt of the planner cannot be read", unreadable);
        }
    }

    /** A column that is NOT NULL holds zero, false or nothing by default. */
    private static Slot slot(String text) {
        int colon = text.indexOf(':');
        ColumnDescription column =
                column(text.substring(0, colon), text.substring(colon + 1).replace("!", ""));
        Object blank = switch (column.type()) {
            case BOOLEAN -> false;
            case STRING -> "";
            case LIST -> List.of();
            default -> 0;
        };
        return new Slot(column, text.endsWith("!") ? blank : null);
    }

    private static ColumnDescription column(String label, String type) {
        CatalogForm form = switch (type) {
            case "regproc" -> CatalogForm.REGPROC;
            case "regtype" -> CatalogForm.REGTYPE;
            case "int2vector", "oidvector" -> CatalogForm.VECTOR;
            default -> null;
        };
        if (form != null) {
            return new ColumnDescription(label, form.type(), null, null).withForm(form.form());
        }
        return type.startsWith("_")
                ? new ColumnDescription(label, SqlType.LIST, null, null)
                        .withForm(ValueForm.NONE.array(type(type.substring(1))))
                : new ColumnDescription(label, type(type), null, null)
                        .withForm(
                                switch (type) {
                                    case "name" -> ValueForm.NAME;
                                    case "char" -> ValueForm.LETTER;
                                    case "oid" -> ValueForm.OID;
                                    default -> ValueForm.NONE;
                                });
    }

    private static SqlType type(String name) {
        return switch (name) {
            case "bool" -> SqlType.BOOLEAN;
            case "int2", "int4" -> SqlType.INTEGER;
            case "int8", "oid", "xid" -> SqlType.BIGINT;
            case "float4", "float8" -> SqlType.DOUBLE;
            case "numeric" -> SqlType.NUMBER;
            case "timestamptz" -> SqlType.TIMESTAMPTZ;
            case "interval" -> SqlType.INTERVAL;
            case "bytea" -> SqlType.BINARY;
            default -> SqlType.STRING;
        };
    }

    /** The columns that a star leaves out. A row has no transaction of its own, so it counts as frozen. */
    List<Slot> systemSlots() {
        return oid == 0
                ? ownSlots
                : List.of(
                        new Slot(column("tableoid", "oid"), oid),
                        new Slot(column("xmin", "xid"), 2),
                        new Slot(column("xmax", "xid"), 0));
    }
}
