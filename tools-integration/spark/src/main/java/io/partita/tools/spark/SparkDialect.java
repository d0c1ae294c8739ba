package io.partita.tools.spark;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import org.apache.spark.TaskContext;
import org.apache.spark.sql.execution.datasources.jdbc.JDBCOptions;
import org.apache.spark.sql.execution.datasources.jdbc.JdbcOptionsInWrite;
import org.apache.spark.sql.jdbc.JdbcDialect;
import org.apache.spark.sql.jdbc.JdbcSQLQueryBuilder;
import org.apache.spark.sql.jdbc.JdbcType;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.MetadataBuilder;
import scala.Function1;
import scala.Option;

/** Reads by scan segments, writes without transactions, and keeps a table that Spark overwrites. */
public final class SparkDialect extends JdbcDialect {
    private static final long serialVersionUID = 1L;

    @Override
    public boolean canHandle(String url) {
        return url.startsWith("jdbc:partita:");
    }

    @Override
    public JdbcSQLQueryBuilder getJdbcSQLQueryBuilder(JDBCOptions options) {
        return new SegmentQuery(this, options);
    }

    @Override
    public Option<Object> isCascadingTruncateTable() {
        return Option.apply(false);
    }

    @Override
    public boolean isObjectNotFoundException(SQLException failure) {
        return "42P01".equals(failure.getSQLState());
    }

    @Override
    public String dropTable(String table) {
        return TableWrites.drop(table);
    }

    @Override
    public void createTable(Statement statement, String table, String columns, JdbcOptionsInWrite options) {
        try {
            TableWrites.create(statement, table, columns, options.createTableOptions());
        } catch (SQLException failure) {
            throw new IllegalStateException("cannot write the table " + table + ": " + failure.getMessage(), failure);
        }
    }

    /** Spark writes each partition in one transaction if the driver has transactions, and ours hold 100 items. */
    @Override
    public Function1<Object, Connection> createConnectionFactory(JDBCOptions options) {
        Function1<Object, Connection> connections = super.createConnectionFactory(options);
        return options instanceof JdbcOptionsInWrite && !options.parameters().contains("isolationLevel")
                ? partition -> {
                    refuseRepetition();
                    return WithoutTransactions.of(connections.apply(partition));
                }
                : connections;
    }

    /** Spark relies on a rollback of the attempt that has failed. */
    private static void refuseRepetition() {
        TaskContext task = TaskContext.get();
        if (task != null && (task.attemptNumber() > 0 || task.stageAttemptNumber() > 0)) {
            throw new IllegalStateException(
                    "an earlier attempt may have written rows of partition " + task.partitionId()
                            + ", so it is not written again. Spark has logged why that attempt failed (\"Lost task\"). With the option isolationLevel, each partition is one transaction that can be repeated");
        }
    }

    /** Text without a length: an attribute that other clients write has none. */
    @Override
    public Option<DataType> getCatalystType(int type, String name, int size, MetadataBuilder metadata) {
        return switch (type) {
            case Types.VARCHAR, Types.CHAR, Types.OTHER, Types.ARRAY -> Option.apply(DataTypes.StringType);
            default -> Option.empty();
        };
    }

    @Override
    public Option<JdbcType> getJDBCType(DataType type) {
        if (type.equals(DataTypes.BooleanType)) {
            return Option.apply(new JdbcType("BOOLEAN", Types.BOOLEAN));
        }
        return type.equals(DataTypes.ByteType) ? Option.apply(new JdbcType("TINYINT", Types.TINYINT)) : Option.empty();
    }
}
