package io.partita.planner.catalog.system;

import io.partita.planner.catalog.table.Column;
import io.partita.planner.values.type.DeclaredType;
import io.partita.planner.values.type.Domain;
import io.partita.planner.values.type.EnumType;
import io.partita.planner.values.type.PostgresqlType;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.TypeNames;
import io.partita.planner.values.type.UserType;
import io.partita.planner.values.type.VectorValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A built-in type, an enum, a domain, or an array of one.
 *
 * @param base the built-in type of its values or their elements
 * @param user the enum or domain of its values or their elements, or null
 * @param arrayOid the OID of an array of it; 0 if it is an array
 * @param elementOid 0 unless it is an array
 */
record PgType(long oid, PostgresqlType base, @Nullable UserType user, long arrayOid, long elementOid) {
    static final long DEFAULT_COLLATION = 100;

    static List<PgType> all(Iterable<UserType> users) {
        Oids oids = new Oids("type");
        List<PgType> all = new ArrayList<>();
        Stream.of(PostgresqlType.values()).map(PgType::of).forEach(all::add);
        for (UserType user : users) {
            all.add(new PgType(
                    oids.next(user.name()), declared(user.base()).base(), user, oids.next(user.name(), "[]"), 0));
        }
        return all.stream().flatMap(type -> Stream.of(type, type.array())).toList();
    }

    static PgType of(PostgresqlType type) {
        return new PgType(type.oid(), type, null, type.arrayOid(), 0);
    }

    /** The built-in type of a declaration. A list without a type of its elements is JSONB. */
    static PgType declared(String text) {
        DeclaredType declared = DeclaredType.of(text);
        if (declared.element() != null) {
            return of(declared(declared.element().text()).base()).array();
        }
        return of(Objects.requireNonNullElse(TypeNames.find(text), SqlType.ANY), declared);
    }

    static PgType of(Column column) {
        DeclaredType declared = DeclaredType.of(column.declaredType());
        return declared.element() == null ? of(column.type(), declared) : declared(declared.text());
    }

    private static PgType of(SqlType type, DeclaredType declared) {
        return of(
                type == SqlType.LIST && VectorValues.dimensionsOf(declared) < 0
                        ? PostgresqlType.JSONB
                        : PostgresqlType.of(type, declared.name()));
    }

    /** The {@code atttypmod} of a declaration. */
    static int modifier(String text) {
        DeclaredType declared = DeclaredType.of(text);
        return declared(text)
                .base()
                .modifier(
                        Objects.requireNonNullElse(declared.element(), declared).arguments());
    }

    PgType array() {
        return new PgType(arrayOid, base, user, 0, oid);
    }

    boolean isArray() {
        return elementOid != 0;
    }

    boolean isEnum() {
        return !isArray() && user instanceof EnumType;
    }

    @Nullable
    Domain domain() {
        return !isArray() && user instanceof Domain own ? own : null;
    }

    String name() {
        return (isArray() ? "_" : "") + (user == null ? base.typeName() : user.name());
    }

    /** Its name in a declaration: {@code character varying(20)[]}. */
    String text(int modifier) {
        return (user == null ? base.text(modifier) : PgText.name(user.name())) + (isArray() ? "[]" : "");
    }

    PgNamespace namespace() {
        return user == null ? PgNamespace.PG_CATALOG : PgNamespace.PUBLIC;
    }

    int length() {
        return isArray() ? -1 : isEnum() ? Integer.BYTES : base.length();
    }

    long collation() {
        return base.category() == 'S' && !(user instanceof EnumType) ? DEFAULT_COLLATION : 0;
    }

    /** How PostgreSQL would store it: plain, in the main table, or extended. */
    String storage() {
        return length() > 0 ? "p" : base == PostgresqlType.NUMERIC && !isArray() ? "m" : "x";
    }

    /** The name of one of its routines, such as {@code array_recv}. Drivers tell arrays from other types by it. */
    String routine(String suffix) {
        return (isArray() ? "array" : isEnum() ? "enum" : user == null ? base.typeName() : "domain") + "_" + suffix;
    }
}
