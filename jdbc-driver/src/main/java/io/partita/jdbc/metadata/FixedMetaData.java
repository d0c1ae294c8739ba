package io.partita.jdbc.metadata;

import io.partita.jdbc.refusal.SelfWrapper;
import io.partita.planner.values.function.declaration.Theme;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.TypeNames;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.JDBCType;
import java.sql.ResultSet;
import java.sql.RowIdLifetime;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The limits and features that are the same for every database. A limit is 0 where there is none, or no such object. */
public abstract class FixedMetaData implements DatabaseMetaData, SelfWrapper {
    /** As long as the parser reads. */
    private static final int MAX_STATEMENT = 1 << 20;

    /** The product that the dialect of the connection reports. */
    protected abstract ReportedProduct product();

    @Override
    public final int getMaxBinaryLiteralLength() throws SQLException {
        return MAX_STATEMENT / 2;
    }

    @Override
    public final int getMaxCharLiteralLength() throws SQLException {
        return MAX_STATEMENT;
    }

    @Override
    public final int getMaxStatementLength() throws SQLException {
        return MAX_STATEMENT;
    }

    /** Bytes of the name of an attribute; of a key attribute 255. */
    @Override
    public final int getMaxColumnNameLength() throws SQLException {
        return 65_535;
    }

    @Override
    public final int getMaxTableNameLength() throws SQLException {
        return 255;
    }

    /** Bytes of an item. */
    @Override
    public final int getMaxRowSize() throws SQLException {
        return 400 * 1024;
    }

    /** A partition key and a sort key. */
    @Override
    public final int getMaxColumnsInIndex() throws SQLException {
        return 0;
    }

    /** Bytes of a partition key and a sort key. */
    @Override
    public final int getMaxIndexLength() throws SQLException {
        return 2_048 + 1_024;
    }

    @Override
    public final int getMaxCatalogNameLength() throws SQLException {
        return 0;
    }

    @Override
    public final int getMaxSchemaNameLength() throws SQLException {
        return 0;
    }

    @Override
    public final int getMaxProcedureNameLength() throws SQLException {
        return 0;
    }

    @Override
    public final int getMaxUserNameLength() throws SQLException {
        return 0;
    }

    @Override
    public final int getMaxCursorNameLength() throws SQLException {
        return 0;
    }

    @Override
    public final int getMaxColumnsInGroupBy() throws SQLException {
        return 0;
    }

    @Override
    public final int getMaxColumnsInOrderBy() throws SQLException {
        return 0;
    }

    @Override
    public final int getMaxColumnsInSelect() throws SQLException {
        return 0;
    }

    @Override
    public final int getMaxColumnsInTable() throws SQLException {
        return 0;
    }

    @Override
    public final int getMaxConnections() throws SQLException {
        return 0;
    }

    @Override
    public final int getMaxStatements() throws SQLException {
        return 0;
    }

    @Override
    public final int getMaxTablesInSelect() throws SQLException {
        return 0;
    }

    @Override
    public final boolean doesMaxRowSizeIncludeBlobs() throws SQLException {
        return true;
    }

    /** Unquoted names are found without case if nothing matches exactly. */
    @Override
    public final boolean supportsMixedCaseIdentifiers() throws SQLException {
        return false;
    }

    @Override
    public final boolean storesMixedCaseIdentifiers() throws SQLException {
        return !product().foldsNames();
    }

    @Override
    public final boolean storesUpperCaseIdentifiers() throws SQLException {
        return false;
    }

    @Override
    public final boolean storesLowerCaseIdentifiers() throws SQLException {
        return product().foldsNames();
    }

    @Override
    public final boolean supportsMixedCaseQuotedIdentifiers() throws SQLException {
        return true;
    }

    @Override
    public final boolean storesMixedCaseQuotedIdentifiers() throws SQLException {
        return false;
    }

    @Override
    public final boolean storesUpperCaseQuotedIdentifiers() throws SQLException {
        return false;
    }

    @Override
    public final boolean storesLowerCaseQuotedIdentifiers() throws SQLException {
        return false;
    }

    @Override
    public final String getIdentifierQuoteString() throws SQLException {
        return "\"";
    }

    @Override
    public final String getSearchStringEscape() throws SQLException {
        return SearchPattern.ESCAPE;
    }

    @Override
    public final String getExtraNameCharacters() throws SQLException {
        return "$";
    }

    @Override
    public final String getCatalogTerm() throws SQLException {
        return product().catalog() == null ? "" : "database";
    }

    @Override
    public final String getCatalogSeparator() throws SQLException {
        return product().catalog() == null ? "" : ".";
    }

    @Override
    public final String getSchemaTerm() throws SQLException {
        return product().schema() == null ? "" : "schema";
    }

    /** There are no procedures. */
    @Override
    public final String getProcedureTerm() throws SQLException {
        return "";
    }

    @Override
    public final boolean isCatalogAtStart() throws SQLException {
        return product().catalog() != null;
    }

    @Override
    public final boolean supportsCatalogsInDataManipulation() throws SQLException {
        return false;
    }

    @Override
    public final boolean supportsCatalogsInIndexDefinitions() throws SQLException {
        return false;
    }

    @Override
    public final boolean supportsCatalogsInPrivilegeDefinitions() throws SQLException {
        return false;
    }

    @Override
    public final boolean supportsCatalogsInProcedureCalls() throws SQLException {
        return false;
    }

    @Override
    public final boolean supportsCatalogsInTableDefinitions() throws SQLException {
        return false;
    }

    @Override
    public final boolean supportsSchemasInDataManipulation() throws SQLException {
        return product().schema() != null;
    }

    @Override
    public final boolean supportsSchemasInIndexDefinitions() throws SQLException {
        return product().schema() != null;
    }

    @Override
    public final boolean supportsSchemasInPrivilegeDefinitions() throws SQLException {
        return false;
    }

    @Override
    public final boolean supportsSchemasInProcedureCalls() throws SQLException {
        return false;
    }

    @Override
    public final boolean supportsSchemasInTableDefinitions() throws SQLException {
        return product().schema() != null;
    }

    @Override
    public final boolean supportsTableCorrelationNames() throws SQLException {
        return true;
    }

    @Override
    public final boolean supportsDifferentTableCorrelationNames() throws SQLException {
        return false;
    }

    @Override
    public final boolean supportsColumnAliasing() throws SQLException {
        return true;
    }

    @Override
    public final boolean supportsMinimumSQLGrammar() throws SQLException {
        return true;
    }

    @Override
    public final boolean supportsLikeEscapeClause() throws SQLException {
        return true;
    }

    @Override
    public final boolean supportsExpressionsInOrderBy() throws SQLException {
        return true;
    }

    @Override
    public final boolean supportsOrderByUnrelated() throws SQLException {
        return true;
    }

    @Override
    public final boolean supportsNonNullableColumns() throws SQLException {
        return true;
    }

    @Override
    public final boolean nullPlusNonNullIsNull() throws SQLException {
        return true;
    }

    @Override
    public final boolean supportsGroupBy() throws SQLException {
        return true;
    }

    @Override
    public final boolean supportsGroupByUnrelated() throws SQLException {
        return true;
    }

    @Override
    public final boolean supportsGroupByBeyondSelect() throws SQLException {
        return true;
    }

    @Override
    public final boolean supportsUnion() throws SQLException {
        return true;
    }

    @Override
    public final boolean supportsUnionAll() throws SQLException {
        return true;
    }

    @Override
    public final boolean supportsOuterJoins() throws SQLException {
        return true;
    }

    @Override
    public final boolean supportsFullOuterJoins() throws SQLException {
        return true;
    }

    @Override
    public final boolean supportsLimitedOuterJoins() throws SQLException {
        return true;
    }

    @Override
    public final boolean supportsSubqueriesInComparisons() throws SQLException {
        return true;
    }

    @Override
    public final boolean supportsSubqueriesInExists() throws SQLException {
        return true;
    }

    @Override
    public final boolean supportsSubqueriesInIns() throws SQLException {
        return true;
    }

    @Override
    public final boolean supportsSubqueriesInQuantifieds() throws SQLException {
        return true;
    }

    @Override
    public final boolean supportsCorrelatedSubqueries() throws SQLException {
        return true;
    }

    @Override
    public final boolean supportsConvert() throws SQLException {
        return true;
    }

    @Override
    public final boolean supportsCoreSQLGrammar() throws SQLException {
        return false;
    }

    @Override
    public final boolean supportsExtendedSQLGrammar() throws SQLException {
        return false;
    }

    @Override
    public final boolean supportsANSI92EntryLevelSQL() throws SQLException {
        return false;
    }

    @Override
    public final boolean supportsANSI92IntermediateSQL() throws SQLException {
        return false;
    }

    @Override
    public final boolean supportsANSI92FullSQL() throws SQLException {
        return false;
    }

    @Override
    public final boolean supportsIntegrityEnhancementFacility() throws SQLException {
        return true;
    }

    @Override
    public final boolean supportsAlterTableWithAddColumn() throws SQLException {
        return true;
    }

    @Override
    public final boolean supportsAlterTableWithDropColumn() throws SQLException {
        return true;
    }

    @Override
    public final boolean supportsSelectForUpdate() throws SQLException {
        return true;
    }

    @Override
    public final boolean supportsPositionedDelete() throws SQLException {
        return false;
    }

    @Override
    public final boolean supportsPositionedUpdate() throws SQLException {
        return false;
    }

    @Override
    public final boolean supportsStoredProcedures() throws SQLException {
        return false;
    }

    @Override
    public final boolean supportsStoredFunctionsUsingCallSyntax() throws SQLException {
        return false;
    }

    @Override
    public final boolean supportsNamedParameters() throws SQLException {
        return false;
    }

    @Override
    public final boolean allProceduresAreCallable() throws SQLException {
        return false;
    }

    /** Of the escape CONVERT: between text and the other scalars, between numbers, and between times that share a part. */
    @Override
    public final boolean supportsConvert(int from, int to) throws SQLException {
        SqlType source = scalarType(from);
        SqlType target = scalarType(to);
        if (source == null || target == null) {
            return false;
        }
        Set<SqlType> both = EnumSet.of(source, target);
        return source == target
                || (both.contains(SqlType.STRING) && !both.contains(SqlType.BINARY))
                || (source.stored() == target.stored()
                        && source != SqlType.TIME
                        && !both.equals(EnumSet.of(SqlType.DATE, SqlType.TIME)));
    }

    private static @Nullable SqlType scalarType(int code) {
        return Arrays.stream(JDBCType.values())
                .filter(type -> type.getVendorTypeNumber() == code && type != JDBCType.ARRAY && type != JDBCType.STRUCT)
                .findFirst()
                .map(type -> TypeNames.find(type.name()))
                .orElse(null);
    }

    /** NULL and MISSING come last in ascending order, first in descending. */
    @Override
    public final boolean nullsAreSortedHigh() throws SQLException {
        return true;
    }

    @Override
    public final boolean nullsAreSortedLow() throws SQLException {
        return false;
    }

    @Override
    public final boolean nullsAreSortedAtStart() throws SQLException {
        return false;
    }

    @Override
    public final boolean nullsAreSortedAtEnd() throws SQLException {
        return false;
    }

    /** Words of the language that SQL:2003 does not have. */
    @Override
    public final String getSQLKeywords() throws SQLException {
        return WordLists.KEYWORDS;
    }

    @Override
    public final String getNumericFunctions() throws SQLException {
        return WordLists.functions(Theme.NUMBER);
    }

    @Override
    public final String getStringFunctions() throws SQLException {
        return WordLists.functions(Theme.STRING);
    }

    @Override
    public final String getTimeDateFunctions() throws SQLException {
        return WordLists.functions(Theme.TIME);
    }

    @Override
    public final String getSystemFunctions() throws SQLException {
        return WordLists.functions(Theme.CONDITION, Theme.DOCUMENT);
    }

    @Override
    public final boolean supportsMultipleTransactions() throws SQLException {
        return true;
    }

    @Override
    public final boolean supportsSavepoints() throws SQLException {
        return true;
    }

    @Override
    public final boolean dataDefinitionIgnoredInTransactions() throws SQLException {
        return false;
    }

    @Override
    public final boolean autoCommitFailureClosesAllResultSets() throws SQLException {
        return false;
    }

    @Override
    public final boolean supportsMultipleResultSets() throws SQLException {
        return false;
    }

    @Override
    public final boolean supportsMultipleOpenResults() throws SQLException {
        return false;
    }

    @Override
    public final boolean supportsGetGeneratedKeys() throws SQLException {
        return true;
    }

    @Override
    public final boolean generatedKeyAlwaysReturned() throws SQLException {
        return true;
    }

    @Override
    public final boolean supportsStatementPooling() throws SQLException {
        return false;
    }

    @Override
    public final boolean locatorsUpdateCopy() throws SQLException {
        return true;
    }

    @Override
    public final boolean usesLocalFilePerTable() throws SQLException {
        return false;
    }

    @Override
    public final boolean supportsOpenCursorsAcrossRollback() throws SQLException {
        return false;
    }

    @Override
    public final boolean supportsOpenStatementsAcrossRollback() throws SQLException {
        return true;
    }

    @Override
    public final boolean supportsBatchUpdates() throws SQLException {
        return true;
    }

    @Override
    public final boolean supportsOpenCursorsAcrossCommit() throws SQLException {
        return true;
    }

    @Override
    public final boolean supportsOpenStatementsAcrossCommit() throws SQLException {
        return true;
    }

    @Override
    public final boolean allTablesAreSelectable() throws SQLException {
        return true;
    }

    @Override
    public final boolean usesLocalFiles() throws SQLException {
        return true;
    }

    @Override
    public final boolean ownUpdatesAreVisible(int type) throws SQLException {
        return supportsResultSetType(type);
    }

    @Override
    public final boolean ownDeletesAreVisible(int type) throws SQLException {
        return type == ResultSet.TYPE_SCROLL_INSENSITIVE;
    }

    @Override
    public final boolean ownInsertsAreVisible(int type) throws SQLException {
        return type == ResultSet.TYPE_SCROLL_INSENSITIVE;
    }

    @Override
    public final boolean othersUpdatesAreVisible(int type) throws SQLException {
        return false;
    }

    @Override
    public final boolean othersDeletesAreVisible(int type) throws SQLException {
        return false;
    }

    @Override
    public final boolean othersInsertsAreVisible(int type) throws SQLException {
        return false;
    }

    @Override
    public final boolean updatesAreDetected(int type) throws SQLException {
        return false;
    }

    @Override
    public final boolean deletesAreDetected(int type) throws SQLException {
        return false;
    }

    @Override
    public final boolean insertsAreDetected(int type) throws SQLException {
        return false;
    }

    @Override
    public final boolean supportsTransactionIsolationLevel(int level) throws SQLException {
        return level == Connection.TRANSACTION_READ_COMMITTED || level == Connection.TRANSACTION_SERIALIZABLE;
    }

    @Override
    public final int getDefaultTransactionIsolation() throws SQLException {
        return Connection.TRANSACTION_READ_COMMITTED;
    }

    @Override
    public final boolean supportsResultSetType(int type) throws SQLException {
        return type == ResultSet.TYPE_FORWARD_ONLY || type == ResultSet.TYPE_SCROLL_INSENSITIVE;
    }

    @Override
    public final boolean supportsResultSetConcurrency(int type, int concurrency) throws SQLException {
        return supportsResultSetType(type)
                && (concurrency == ResultSet.CONCUR_READ_ONLY || concurrency == ResultSet.CONCUR_UPDATABLE);
    }

    @Override
    public final boolean supportsResultSetHoldability(int holdability) throws SQLException {
        return holdability == ResultSet.HOLD_CURSORS_OVER_COMMIT;
    }

    @Override
    public final int getResultSetHoldability() throws SQLException {
        return ResultSet.HOLD_CURSORS_OVER_COMMIT;
    }

    @Override
    public final RowIdLifetime getRowIdLifetime() throws SQLException {
        return RowIdLifetime.ROWID_UNSUPPORTED;
    }

    @Override
    public final int getSQLStateType() throws SQLException {
        return sqlStateSQL;
    }

    @Override
    public final int getJDBCMajorVersion() throws SQLException {
        return 4;
    }

    @Override
    public final int getJDBCMinorVersion() throws SQLException {
        return 3;
    }
}
