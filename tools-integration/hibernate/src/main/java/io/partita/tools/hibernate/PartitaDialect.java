package io.partita.tools.hibernate;

import jakarta.persistence.TemporalType;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.regex.Pattern;
import org.hibernate.LockOptions;
import org.hibernate.boot.model.FunctionContributions;
import org.hibernate.boot.model.TypeContributions;
import org.hibernate.dialect.DatabaseVersion;
import org.hibernate.dialect.Dialect;
import org.hibernate.dialect.DmlTargetColumnQualifierSupport;
import org.hibernate.dialect.RowLockStrategy;
import org.hibernate.dialect.identity.IdentityColumnSupport;
import org.hibernate.dialect.identity.IdentityColumnSupportImpl;
import org.hibernate.dialect.pagination.LimitHandler;
import org.hibernate.dialect.pagination.OffsetFetchLimitHandler;
import org.hibernate.dialect.sequence.SequenceSupport;
import org.hibernate.dialect.unique.CreateTableUniqueDelegate;
import org.hibernate.dialect.unique.UniqueDelegate;
import org.hibernate.engine.jdbc.env.spi.IdentifierHelper;
import org.hibernate.engine.jdbc.env.spi.IdentifierHelperBuilder;
import org.hibernate.engine.jdbc.env.spi.NameQualifierSupport;
import org.hibernate.exception.LockAcquisitionException;
import org.hibernate.exception.LockTimeoutException;
import org.hibernate.exception.spi.SQLExceptionConversionDelegate;
import org.hibernate.exception.spi.ViolatedConstraintNameExtractor;
import org.hibernate.mapping.Table;
import org.hibernate.metamodel.mapping.EntityMappingType;
import org.hibernate.metamodel.spi.RuntimeModelCreationContext;
import org.hibernate.query.sqm.IntervalType;
import org.hibernate.query.sqm.TemporalUnit;
import org.hibernate.query.sqm.mutation.internal.inline.InlineMutationStrategy;
import org.hibernate.query.sqm.mutation.spi.SqmMultiTableInsertStrategy;
import org.hibernate.query.sqm.mutation.spi.SqmMultiTableMutationStrategy;
import org.hibernate.service.ServiceRegistry;
import org.hibernate.sql.ast.SqlAstTranslatorFactory;
import org.hibernate.sql.ast.spi.SqlAppender;
import org.hibernate.tool.schema.extract.spi.SequenceInformationExtractor;
import org.hibernate.tool.schema.spi.Exporter;
import org.hibernate.type.SqlTypes;
import org.hibernate.type.descriptor.jdbc.JsonJdbcType;
import org.hibernate.type.descriptor.jdbc.UUIDJdbcType;
import org.hibernate.type.descriptor.sql.internal.DdlTypeImpl;

/** Standard SQL with identity columns, sequences and constraints. */
public final class PartitaDialect extends Dialect {
    private static final int ITEM_BYTES = 400 * 1024;

    /** The time-out by which Hibernate asks for SKIP LOCKED. Its own constant is deprecated. */
    private static final int SKIP_LOCKED = -2;

    private static final Pattern CONSTRAINT = Pattern.compile("(?:constraint|foreign key) \"([^\"]+)\"");

    private boolean isPostgresql;

    public PartitaDialect() {
        super(DatabaseVersion.make(0, 1));
    }

    /** Returns the supertype, so that the JVM loads this class only for Partita: it need not fit every Hibernate. */
    static Dialect create() {
        return new PartitaDialect();
    }

    /** Hibernate calls this at its start, also where the application names the dialect. */
    @Override
    public IdentifierHelper buildIdentifierHelper(IdentifierHelperBuilder builder, DatabaseMetaData metadata)
            throws SQLException {
        isPostgresql = metadata != null && metadata.getDatabaseProductName().equals("PostgreSQL");
        return super.buildIdentifierHelper(builder, metadata);
    }

    @Override
    protected String columnType(int type) {
        return switch (type) {
            case SqlTypes.FLOAT -> "float";
            case SqlTypes.NCHAR -> "char($l)";
            case SqlTypes.BINARY -> "varbinary($l)";
            case SqlTypes.NCLOB -> "clob";
            case SqlTypes.TIME_UTC, SqlTypes.TIME_WITH_TIMEZONE -> "time($p)";
            default -> super.columnType(type);
        };
    }

    /** A UUID is text, as the driver stores it for other programs. */
    @Override
    public void contributeTypes(TypeContributions types, ServiceRegistry services) {
        super.contributeTypes(types, services);
        types.contributeJdbcType(UUIDJdbcType.INSTANCE);
        types.getTypeConfiguration().getDdlTypeRegistry().addDescriptor(new DdlTypeImpl(SqlTypes.UUID, "uuid", this));
        types.contributeJdbcTypeConstructor(new ArrayColumns());
        types.contributeJdbcType(JsonJdbcType.INSTANCE);
        types.getTypeConfiguration().getDdlTypeRegistry().addDescriptor(new DdlTypeImpl(SqlTypes.JSON, "json", this));
    }

    /** The driver reports documents as VARCHAR. Release 0.3.0 made a CLOB of a JSON field, and a VARBINARY of an array. */
    @Override
    public boolean equivalentTypes(int mapped, int reported) {
        return ((mapped == SqlTypes.JSON || mapped == SqlTypes.ARRAY) && reported == SqlTypes.VARCHAR)
                || (mapped == SqlTypes.ARRAY && reported == SqlTypes.VARBINARY)
                || (isPostgresql && reportedType(mapped) == reported)
                || super.equivalentTypes(mapped, reported);
    }

    /** The driver reports a family of types by one code. In the dialect sql, Hibernate knows the members by their names. */
    private static int reportedType(int mapped) {
        return switch (mapped) {
            case SqlTypes.NCHAR -> SqlTypes.CHAR;
            case SqlTypes.CLOB, SqlTypes.NCLOB -> SqlTypes.VARCHAR;
            case SqlTypes.TINYINT, SqlTypes.SMALLINT -> SqlTypes.INTEGER;
            case SqlTypes.BINARY, SqlTypes.BLOB -> SqlTypes.VARBINARY;
            case SqlTypes.TIMESTAMP_UTC, SqlTypes.TIMESTAMP_WITH_TIMEZONE -> SqlTypes.TIMESTAMP;
            default -> mapped;
        };
    }

    @Override
    public boolean supportsStandardArrays() {
        return true;
    }

    /** A list of parameters after IN serves as well as an array. */
    @Override
    public boolean useArrayForMultiValuedParameters() {
        return false;
    }

    @Override
    public String getArrayTypeName(String javaElementType, String elementType, Integer maxLength) {
        return "list";
    }

    @Override
    public void initializeFunctionRegistry(FunctionContributions functions) {
        super.initializeFunctionRegistry(functions);
        QueryFunctions.register(functions, this);
    }

    /** Hibernate counts a duration in nanoseconds, and the smallest unit of the functions is a microsecond. */
    @Override
    public String timestampaddPattern(TemporalUnit unit, TemporalType type, IntervalType interval) {
        return isNanoseconds(unit) ? "date_add(microsecond,div(?2,1000),?3)" : "date_add(?1,?2,?3)";
    }

    @Override
    public String timestampdiffPattern(TemporalUnit unit, TemporalType from, TemporalType to) {
        return isNanoseconds(unit) ? "(timestampdiff(microsecond,?2,?3)*1000)" : "timestampdiff(?1,?2,?3)";
    }

    private static boolean isNanoseconds(TemporalUnit unit) {
        return unit == TemporalUnit.NANOSECOND || unit == TemporalUnit.NATIVE;
    }

    @Override
    public SqlAstTranslatorFactory getSqlAstTranslatorFactory() {
        return new AliasedWrites();
    }

    /** Tables are dropped with CASCADE instead. */
    @Override
    public boolean dropConstraints() {
        return false;
    }

    @Override
    public String getCascadeConstraintsString() {
        return " cascade";
    }

    @Override
    public boolean supportsIfExistsBeforeConstraintName() {
        return true;
    }

    /** At Amazon, an index that is added later takes minutes. */
    @Override
    public UniqueDelegate getUniqueDelegate() {
        return new CreateTableUniqueDelegate(this);
    }

    @Override
    public ViolatedConstraintNameExtractor getViolatedConstraintNameExtractor() {
        return failure -> CONSTRAINT
                .matcher(String.valueOf(failure.getMessage()))
                .results()
                .findFirst()
                .map(found -> found.group(1))
                .orElse(null);
    }

    @Override
    public boolean supportsIfExistsBeforeTableName() {
        return true;
    }

    @Override
    public boolean supportsNoColumnsInsert() {
        return false;
    }

    @Override
    public boolean supportsWindowFunctions() {
        return true;
    }

    @Override
    public boolean supportsValuesList() {
        return true;
    }

    @Override
    public int getMaxVarcharLength() {
        return ITEM_BYTES;
    }

    @Override
    public NameQualifierSupport getNameQualifierSupport() {
        return NameQualifierSupport.NONE;
    }

    @Override
    public DmlTargetColumnQualifierSupport getDmlTargetColumnQualifierSupport() {
        return DmlTargetColumnQualifierSupport.TABLE_ALIAS;
    }

    @Override
    public Exporter<Table> getTableExporter() {
        return new KeyedTables(this, isPostgresql);
    }

    @Override
    public LimitHandler getLimitHandler() {
        return OffsetFetchLimitHandler.INSTANCE;
    }

    @Override
    public RowLockStrategy getWriteRowLockStrategy() {
        return RowLockStrategy.TABLE;
    }

    @Override
    public boolean supportsNoWait() {
        return true;
    }

    @Override
    public boolean supportsWait() {
        return true;
    }

    @Override
    public boolean supportsSkipLocked() {
        return true;
    }

    @Override
    public String getWriteLockString(int timeout) {
        return " for update" + waiting(timeout);
    }

    @Override
    public String getReadLockString(int timeout) {
        return " for share" + waiting(timeout);
    }

    @Override
    public String getForUpdateNowaitString() {
        return getWriteLockString(LockOptions.NO_WAIT);
    }

    @Override
    public String getForUpdateSkipLockedString() {
        return getWriteLockString(SKIP_LOCKED);
    }

    /** @param timeout milliseconds, or a constant of {@link LockOptions} */
    private String waiting(int timeout) {
        return switch (timeout) {
            case LockOptions.WAIT_FOREVER -> "";
            case LockOptions.NO_WAIT -> " nowait";
            case SKIP_LOCKED -> " skip locked";
            default -> " wait " + getTimeoutInSeconds(timeout);
        };
    }

    @Override
    public SQLExceptionConversionDelegate buildSQLExceptionConversionDelegate() {
        return (failure, message, sql) -> switch (String.valueOf(failure.getSQLState())) {
            case "55P03" -> new LockTimeoutException(message, failure, sql);
            case "40P01" -> new LockAcquisitionException(message, failure, sql);
            default -> null;
        };
    }

    @Override
    public IdentityColumnSupport getIdentityColumnSupport() {
        return new IdentityColumns();
    }

    @Override
    public SequenceSupport getSequenceSupport() {
        return new SequenceStatements();
    }

    @Override
    public SequenceInformationExtractor getSequenceInformationExtractor() {
        return new SequenceStatements();
    }

    @Override
    public String getQuerySequencesString() {
        return SequenceStatements.LISTING;
    }

    @Override
    public void appendBooleanValueString(SqlAppender sql, boolean value) {
        sql.appendSql(value);
    }

    /** Lists the ids in the statements. The default would create a table for them at every start. */
    @Override
    public SqmMultiTableMutationStrategy getFallbackSqmMutationStrategy(
            EntityMappingType entity, RuntimeModelCreationContext context) {
        return new InlineMutationStrategy(this);
    }

    /** Refuses when it is used. The default would create a table for each entity with a sequence. */
    @Override
    public SqmMultiTableInsertStrategy getFallbackSqmInsertStrategy(
            EntityMappingType entity, RuntimeModelCreationContext context) {
        return (insert, parameters, execution) -> {
            throw new UnsupportedOperationException("this INSERT of " + entity.getEntityName()
                    + " needs a temporary table, and Partita has none; persist the entities instead");
        };
    }

    private static final class IdentityColumns extends IdentityColumnSupportImpl {
        @Override
        public boolean supportsIdentityColumns() {
            return true;
        }

        @Override
        public String getIdentityColumnString(int type) {
            return "generated by default as identity";
        }

        @Override
        public String getIdentityInsertString() {
            return "default";
        }
    }
}
