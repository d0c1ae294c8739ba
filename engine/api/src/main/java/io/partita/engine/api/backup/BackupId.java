package io.partita.engine.api.backup;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The two parts of a backup's ARN that a store knows.
 *
 * @param table the name that the table had when the backup was made
 * @param label 14 digits of milliseconds since 1970, a hyphen, and 8 hexadecimal digits
 */
public record BackupId(String table, String label) {
    private static final Pattern ARN = Pattern.compile(
            "arn:[a-z-]+:dynamodb:[^:]+:[0-9]{12}:table/([a-zA-Z0-9_.-]+)/backup/([0-9]{14}-[0-9a-zA-Z]{8})");

    /** The backup of an ARN, or null if it is malformed. */
    public static @Nullable BackupId ofArn(String arn) {
        Matcher parts = ARN.matcher(arn);
        return parts.matches() ? new BackupId(parts.group(1), parts.group(2)) : null;
    }

    /** The end of its ARN. */
    @Override
    public String toString() {
        return table + "/backup/" + label;
    }
}
