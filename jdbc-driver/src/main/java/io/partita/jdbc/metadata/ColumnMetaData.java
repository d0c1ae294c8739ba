package io.partita.jdbc.metadata;

import io.partita.engine.api.item.AttributeType;
import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.error.SqlState;
import io.partita.jdbc.refusal.SelfWrapper;
import io.partita.jdbc.value.JdbcType;
import io.partita.planner.values.session.PostgresqlSettings;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** What there is to say of the columns of a result. */
public final class ColumnMetaData implements ResultSetMetaData, SelfWrapper {
    private final ResultColumns columns;
    private final TypeLookup<ColumnDescription> lookup;
    private final @Nullable JdbcType[] types;

    public ColumnMetaData(ResultColumns columns, TypeLookup<ColumnDescription> lookup) {
        this.columns = columns;
        this.lookup = lookup;
        this.types = new JdbcType[columns.count()];
    }

    private ColumnDescription column(int column) throws SQLException {
        if (column < 1 || column > columns.count()) {
            throw SqlErrors.of(
                    SqlState.NO_SUCH_INDEX, "there is no column " + column + "; there are " + columns.count());
        }
        return columns.get(column);
    }

    private JdbcType type(int column) throws SQLException {
        ColumnDescription description = column(column);
        JdbcType type = types[column - 1];
        if (type == null) {
            type = inForm(lookup.of(description), description.form());
            types[column - 1] = type;
        }
        return type;
    }

    /** Without name and size. Frameworks ask this of every result, and a planned type needs no lookup. */
    private JdbcType plainType(int column) throws SQLException {
        SqlType planned = column(column).type();
        return planned == SqlType.ANY || column(column).form().equals(ValueForm.VECTOR)
                ? type(column)
                : inForm(JdbcType.of(planned, columns.mapping()), column(column).form());
    }

    private JdbcType inForm(JdbcType type, ValueForm form) {
        return (form.element() == null ? type.withoutElementType(columns.mapping()) : type)
                .inForm(form, columns.mapping());
    }

    @Override
    public int getColumnCount() {
        return columns.count();
    }

    @Override
    public String getColumnLabel(int column) throws SQLException {
        return column(column).label();
    }

    /** The column of a view, the path or the attribute that the column comes from unchanged, or else its label. */
    @Override
    public String getColumnName(int column) throws SQLException {
        ColumnDescription description = column(column);
        String attribute = description.source() == null
                ? description.attribute()
                : description.source().name();
        return attribute == null ? description.label() : attribute;
    }

    @Override
    public String getTableName(int column) throws SQLException {
        ColumnDescription description = column(column);
        String table = description.source() == null
                ? description.table()
                : description.source().view();
        return table == null ? "" : table;
    }

    @Override
    public String getSchemaName(int column) throws SQLException {
        return !getTableName(column).isEmpty() && columns.mapping().namesSchema() ? PostgresqlSettings.SCHEMA : "";
    }

    @Override
    public String getCatalogName(int column) throws SQLException {
        column(column);
        return "";
    }

    @Override
    public int getColumnType(int column) throws SQLException {
        return plainType(column).code();
    }

    @Override
    public String getColumnTypeName(int column) throws SQLException {
        return type(column).name();
    }

    @Override
    public String getColumnClassName(int column) throws SQLException {
        return plainType(column).javaClass().getName();
    }

    @Override
    public int getPrecision(int column) throws SQLException {
        return type(column).precision();
    }

    @Override
    public int getScale(int column) throws SQLException {
        return type(column).scale();
    }

    @Override
    public int getColumnDisplaySize(int column) throws SQLException {
        return DisplaySize.of(type(column));
    }

    @Override
    public boolean isSigned(int column) throws SQLException {
        return type(column).isNumeric();
    }

    /** Unknown for a computed column. */
    @Override
    public int isNullable(int column) throws SQLException {
        ColumnDescription description = column(column);
        if (description.isRequired()) {
            return columnNoNulls;
        }
        return description.attribute() == null ? columnNullableUnknown : columnNullable;
    }

    @Override
    public boolean isCaseSensitive(int column) throws SQLException {
        return !type(column).isNumeric();
    }

    @Override
    public boolean isSearchable(int column) throws SQLException {
        return column(column).type().stored() != AttributeType.M;
    }

    @Override
    public boolean isAutoIncrement(int column) throws SQLException {
        return type(column).isIdentity();
    }

    @Override
    public boolean isCurrency(int column) throws SQLException {
        column(column);
        return false;
    }

    /** Whether it is computed. The grids of tools edit the other columns. */
    @Override
    public boolean isReadOnly(int column) throws SQLException {
        return !isWritable(column);
    }

    @Override
    public boolean isWritable(int column) throws SQLException {
        return column(column).table() != null && column(column).attribute() != null;
    }

    @Override
    public boolean isDefinitelyWritable(int column) throws SQLException {
        column(column);
        return false;
    }
}
