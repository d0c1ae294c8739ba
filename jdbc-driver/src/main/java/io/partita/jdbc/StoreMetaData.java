package io.partita.jdbc;

import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.metadata.ClientInfoName;
import io.partita.jdbc.metadata.EmptyListings;
import io.partita.jdbc.metadata.FunctionListing;
import io.partita.jdbc.metadata.Listing;
import io.partita.jdbc.metadata.ListingColumns;
import io.partita.jdbc.metadata.ProductVersion;
import io.partita.jdbc.metadata.ReportedProduct;
import io.partita.jdbc.metadata.TableListings;
import io.partita.jdbc.metadata.TypeListing;
import io.partita.jdbc.open.ConnectionProperty;
import io.partita.planner.values.session.Execution;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What there is to say of the store that a connection has, and of the driver. */
final class StoreMetaData extends EmptyListings {

    private static final String DRIVER_NAME = "Partita JDBC driver";
    private static final ProductVersion VERSION = ReportedProduct.PARTITA.version();

    private final SessionConnection connection;

    StoreMetaData(SessionConnection connection) {
        this.connection = connection;
    }

    /** One listing of a store's tables. */
    private interface TableListing {
        Listing of(TableListings tables);
    }

    /** Lists what the store has, unless the caller asks for another catalog, or for a schema other than {@code public}. */
    private ResultSet list(
            @Nullable String catalog, @Nullable String schema, ListingColumns columns, TableListing listing)
            throws SQLException {
        connection.requireOpen();
        if (!product().isSelectedBy(catalog, schema)) {
            return resultSet(Listing.empty(columns));
        }
        try {
            TableListings tables = new TableListings(
                    connection.catalog(),
                    connection.typeMapping(),
                    message -> connection.warn(Execution.Warning.HIDDEN_ATTRIBUTE, message));
            return resultSet(product().qualify(connection.limited(() -> listing.of(tables))));
        } catch (RuntimeException failure) {
            throw connection.afterFailure(SqlErrors.of(failure));
        }
    }

    @Override
    public void requireOpen() throws SQLException {
        connection.requireOpen();
    }

    @Override
    public ResultSet resultSet(Listing listing) throws SQLException {
        return CursorResultSet.listed(listing);
    }

    /** Of several items; an endpoint without them still commits one. */
    @Override
    public boolean supportsTransactions() throws SQLException {
        requireOpen();
        try {
            return connection.engine().hasTransactions();
        } catch (RuntimeException failure) {
            throw SqlErrors.of(failure);
        }
    }

    @Override
    protected ReportedProduct product() {
        return connection.product();
    }

    @Override
    public ResultSet getCatalogs() throws SQLException {
        requireOpen();
        try {
            return resultSet(connection.limited(() -> product().catalogs(connection.databases())));
        } catch (RuntimeException failure) {
            throw connection.afterFailure(SqlErrors.of(failure));
        }
    }

    @Override
    public ResultSet getSchemas() throws SQLException {
        return getSchemas(null, null);
    }

    @Override
    public ResultSet getSchemas(@Nullable String catalog, @Nullable String schemaPattern) throws SQLException {
        return list(
                catalog,
                schemaPattern,
                ListingColumns.SCHEMAS,
                tables -> product().schemas());
    }

    @Override
    public ResultSet getTables(
            @Nullable String catalog,
            @Nullable String schemaPattern,
            @Nullable String tablePattern,
            @Nullable String @Nullable [] types)
            throws SQLException {
        return list(catalog, schemaPattern, ListingColumns.TABLES, tables -> tables.tables(tablePattern, types));
    }

    @Override
    public ResultSet getColumns(
            @Nullable String catalog,
            @Nullable String schemaPattern,
            @Nullable String tablePattern,
            @Nullable String columnPattern)
            throws SQLException {
        return list(
                catalog,
                schemaPattern,
                ListingColumns.COLUMNS,
                tables -> tables.columns(tablePattern, columnPattern, !connection.refusesWrites()));
    }

    @Override
    public ResultSet getPrimaryKeys(@Nullable String catalog, @Nullable String schema, @Nullable String table)
            throws SQLException {
        return list(
                catalog,
                schema,
                ListingColumns.PRIMARY_KEYS,
                tables -> tables.keys().primaryKeys(table));
    }

    @Override
    public ResultSet getImportedKeys(@Nullable String catalog, @Nullable String schema, @Nullable String table)
            throws SQLException {
        return list(
                catalog,
                schema,
                ListingColumns.FOREIGN_KEYS,
                tables -> tables.keys().importedKeys(table));
    }

    @Override
    public ResultSet getExportedKeys(@Nullable String catalog, @Nullable String schema, @Nullable String table)
            throws SQLException {
        return list(
                catalog,
                schema,
                ListingColumns.FOREIGN_KEYS,
                tables -> tables.keys().exportedKeys(table));
    }

    @Override
    public ResultSet getCrossReference(
            @Nullable String parentCatalog,
            @Nullable String parentSchema,
            @Nullable String parentTable,
            @Nullable String foreignCatalog,
            @Nullable String foreignSchema,
            @Nullable String foreignTable)
            throws SQLException {
        boolean isHere = product().isSelectedBy(parentCatalog, parentSchema);
        return list(
                foreignCatalog,
                foreignSchema,
                ListingColumns.FOREIGN_KEYS,
                tables -> tables.keys().crossReference(isHere ? parentTable : null, foreignTable));
    }

    @Override
    public ResultSet getIndexInfo(
            @Nullable String catalog,
            @Nullable String schema,
            @Nullable String table,
            boolean unique,
            boolean approximate)
            throws SQLException {
        return list(
                catalog,
                schema,
                ListingColumns.INDEX_INFO,
                tables -> tables.keys().indexes(table, unique));
    }

    @Override
    public ResultSet getBestRowIdentifier(
            @Nullable String catalog, @Nullable String schema, @Nullable String table, int scope, boolean nullable)
            throws SQLException {
        return list(catalog, schema, ListingColumns.ROW_IDENTIFIERS, tables -> tables.rowIdentifiers(table));
    }

    @Override
    public ResultSet getFunctions(
            @Nullable String catalog, @Nullable String schemaPattern, @Nullable String namePattern)
            throws SQLException {
        return list(catalog, schemaPattern, ListingColumns.FUNCTIONS, tables -> FunctionListing.functions(namePattern));
    }

    @Override
    public ResultSet getFunctionColumns(
            @Nullable String catalog,
            @Nullable String schemaPattern,
            @Nullable String namePattern,
            @Nullable String columnPattern)
            throws SQLException {
        return list(
                catalog,
                schemaPattern,
                ListingColumns.FUNCTION_COLUMNS,
                tables -> FunctionListing.columns(namePattern, columnPattern, connection.typeMapping()));
    }

    @Override
    public ResultSet getTableTypes() throws SQLException {
        return list(null, null, ListingColumns.TABLE_TYPES, tables -> TableListings.tableTypes());
    }

    @Override
    public ResultSet getTypeInfo() throws SQLException {
        return list(null, null, ListingColumns.TYPE_INFO, tables -> TypeListing.of(connection.typeMapping()));
    }

    @Override
    public ResultSet getClientInfoProperties() throws SQLException {
        connection.requireOpen();
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (String name : ClientInfoName.ALL) {
            rows.add(new @Nullable Object[] {
                name, ClientInfoName.MAX_LENGTH, "", "kept by the connection, and told to those who ask"
            });
        }
        return resultSet(Listing.of(ListingColumns.CLIENT_INFO, rows));
    }

    // ---- who it is ----

    @Override
    public Connection getConnection() throws SQLException {
        connection.requireOpen();
        return connection;
    }

    @Override
    public String getURL() {
        return connection.url().addressIn(connection.dialect());
    }

    @Override
    public String getUserName() throws SQLException {
        return connection.getProperty(ConnectionProperty.USER);
    }

    @Override
    public boolean isReadOnly() throws SQLException {
        return connection.isReadOnly();
    }

    @Override
    public String getDatabaseProductName() {
        return product().name();
    }

    @Override
    public String getDatabaseProductVersion() {
        return product().version().text();
    }

    @Override
    public int getDatabaseMajorVersion() {
        return product().version().major();
    }

    @Override
    public int getDatabaseMinorVersion() {
        return product().version().minor();
    }

    @Override
    public String getDriverName() {
        return DRIVER_NAME;
    }

    @Override
    public String getDriverVersion() {
        return VERSION.text();
    }

    @Override
    public int getDriverMajorVersion() {
        return VERSION.major();
    }

    @Override
    public int getDriverMinorVersion() {
        return VERSION.minor();
    }

    @Override
    public boolean supportsDataDefinitionAndDataManipulationTransactions() throws SQLException {
        return draftsDefinitions();
    }

    @Override
    public boolean supportsDataManipulationTransactionsOnly() throws SQLException {
        return !draftsDefinitions();
    }

    @Override
    public boolean dataDefinitionCausesTransactionCommit() throws SQLException {
        return !draftsDefinitions();
    }

    private boolean draftsDefinitions() {
        return connection.options().allowsDrafts(connection.engine().catalog().capabilities());
    }
}
