package io.partita.engine.api.error;

import org.jspecify.annotations.Nullable;

/**
 * Why a read or write was refused for lack of capacity.
 *
 * @param index the global index that lacks it, or null for the table
 * @param isProvisioned false for an on-demand table
 */
public record Throttling(
        Cause cause,
        boolean isWrite,
        String table,
        @Nullable String index,
        boolean isProvisioned) {
    static final String OF_INDEXES =
            "The level of configured provisioned throughput for one or more global secondary indexes of the table was exceeded";

    /** The limit that was reached. */
    public enum Cause {
        /** The provisioned units. */
        PROVISIONED,
        /** What one partition takes, or an on-demand table has taken so far. */
        KEY_RANGE,
        /** The maximum of an on-demand table. */
        MAXIMUM,
        /** The most that any table gets. */
        ACCOUNT
    }

    /** In the words of the service, such as {@code TableWriteKeyRangeThroughputExceeded}. */
    public String reason() {
        return (index == null ? "Table" : "Index")
                + (isWrite ? "Write" : "Read")
                + switch (cause) {
                    case PROVISIONED -> "ProvisionedThroughputExceeded";
                    case KEY_RANGE -> "KeyRangeThroughputExceeded";
                    case MAXIMUM -> "MaxOnDemandThroughputExceeded";
                    case ACCOUNT -> "AccountLimitExceeded";
                };
    }

    String text() {
        if (isProvisioned) {
            return isWrite && index != null
                    ? OF_INDEXES
                            + ". Consider increasing your provisioning level for the under-provisioned global secondary indexes with the UpdateTable API"
                    : "The level of configured provisioned throughput for the table was exceeded. Consider increasing your provisioning level with the UpdateTable API.";
        }
        return switch (cause) {
            case MAXIMUM -> "Throughput exceeds the maximum OnDemandThroughput configured on table or index";
            case ACCOUNT -> "Throughput exceeds the current throughput limit for your account.";
            case PROVISIONED, KEY_RANGE ->
                "Throughput exceeds the current capacity of your table or index. DynamoDB is automatically scaling your table or index so please try again shortly. If exceptions persist, check if you have a hot key: https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/bp-partition-key-design.html";
        };
    }
}
