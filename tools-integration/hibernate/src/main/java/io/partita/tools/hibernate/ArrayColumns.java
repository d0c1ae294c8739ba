package io.partita.tools.hibernate;

import java.sql.CallableStatement;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import org.hibernate.dialect.Dialect;
import org.hibernate.tool.schema.extract.spi.ColumnTypeInformation;
import org.hibernate.type.descriptor.ValueBinder;
import org.hibernate.type.descriptor.ValueExtractor;
import org.hibernate.type.descriptor.WrapperOptions;
import org.hibernate.type.descriptor.java.JavaType;
import org.hibernate.type.descriptor.jdbc.ArrayJdbcType;
import org.hibernate.type.descriptor.jdbc.JdbcType;
import org.hibernate.type.descriptor.jdbc.JdbcTypeConstructor;
import org.hibernate.type.descriptor.jdbc.VarbinaryJdbcType;
import org.hibernate.type.spi.TypeConfiguration;

/** Stores an array as a list. Release 0.3.0 created binary columns for arrays, and these keep their serialized values. */
final class ArrayColumns implements JdbcTypeConstructor {
    @Override
    public int getDefaultSqlTypeCode() {
        return Types.ARRAY;
    }

    @Override
    public JdbcType resolveType(
            TypeConfiguration types, Dialect dialect, JdbcType element, ColumnTypeInformation column) {
        // A list does not know that its text is a time or a UUID, so Hibernate could not read those back.
        return element.isStringLike() || element.isNumber() || element.getDdlTypeCode() == Types.BOOLEAN
                ? new ListOrBytes(element)
                : VarbinaryJdbcType.INSTANCE;
    }

    private static final class ListOrBytes extends ArrayJdbcType {
        private static final long serialVersionUID = 1L;

        ListOrBytes(JdbcType element) {
            super(element);
        }

        @Override
        public <X> ValueBinder<X> getBinder(JavaType<X> type) {
            return new Binder<>(super.getBinder(type), VarbinaryJdbcType.INSTANCE.getBinder(type));
        }

        @Override
        public <X> ValueExtractor<X> getExtractor(JavaType<X> type) {
            return new Extractor<>(super.getExtractor(type), VarbinaryJdbcType.INSTANCE.getExtractor(type));
        }
    }

    private record Binder<X>(ValueBinder<X> list, ValueBinder<X> bytes) implements ValueBinder<X> {
        @Override
        public void bind(PreparedStatement statement, X value, int index, WrapperOptions options) throws SQLException {
            (statement.getParameterMetaData().getParameterType(index) == Types.VARBINARY ? bytes : list)
                    .bind(statement, value, index, options);
        }

        @Override
        public void bind(CallableStatement call, X value, String name, WrapperOptions options) throws SQLException {
            list.bind(call, value, name, options);
        }
    }

    private record Extractor<X>(ValueExtractor<X> list, ValueExtractor<X> bytes) implements ValueExtractor<X> {
        @Override
        public X extract(ResultSet row, int index, WrapperOptions options) throws SQLException {
            return (row.getMetaData().getColumnType(index) == Types.VARBINARY ? bytes : list)
                    .extract(row, index, options);
        }

        @Override
        public X extract(CallableStatement call, int index, WrapperOptions options) throws SQLException {
            return list.extract(call, index, options);
        }

        @Override
        public X extract(CallableStatement call, String name, WrapperOptions options) throws SQLException {
            return list.extract(call, name, options);
        }
    }
}
