package io.partita.engine.server.wire;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonStreamContext;
import io.partita.engine.server.error.ServiceException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads the name of a table, which a request may give as its ARN. For one request. */
public final class TableNames {
    /** A member that names a table. */
    public static final Shape<String> SHAPE = json -> nameOf(json, Shapes.TEXT.read(json));

    private final Function<String, @Nullable String> tableOfArn;
    private final boolean isOfDriver;
    private Map<String, String> arns = Map.of();

    /** @param tableOfArn answers null for an ARN of another region or account */
    public TableNames(Function<String, @Nullable String> tableOfArn, boolean isOfDriver) {
        this.isOfDriver = isOfDriver;
        this.tableOfArn = tableOfArn;
    }

    /** Makes a parser that has read nothing yet use these names. */
    public void attachTo(JsonParser json) {
        json.assignCurrentValue(this);
    }

    static String nameOf(JsonParser json, String text) {
        if (!text.startsWith("arn:")) {
            return text;
        }
        return attachedTo(json) instanceof TableNames names ? names.resolve(text) : text;
    }

    /** Whether the request comes from Partita's driver, whose names may be short. */
    static boolean isOfDriver(JsonParser json) {
        return attachedTo(json) instanceof TableNames names && names.isOfDriver;
    }

    private static @Nullable Object attachedTo(JsonParser json) {
        JsonStreamContext root = json.getParsingContext();
        while (root.getParent() != null) {
            root = root.getParent();
        }
        return root.getCurrentValue();
    }

    private String resolve(String arn) {
        String name = tableOfArn.apply(arn);
        if (name == null) {
            throw ServiceException.validation(
                    "Invalid TableArn: the ARN is not that of a table in the region and account of this endpoint; give the name of the table");
        }
        arns = arns.isEmpty() ? new HashMap<>() : arns;
        arns.put(name, arn);
        return name;
    }

    /** How the request has named a table. */
    public String asGiven(String table) {
        return arns.getOrDefault(table, table);
    }
}
