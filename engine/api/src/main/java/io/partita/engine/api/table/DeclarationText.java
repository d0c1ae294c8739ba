package io.partita.engine.api.table;

import io.partita.engine.api.table.ColumnDefinition.Nullability;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The one text in which releases 0.1.0 and 0.2.0 keep the type, nullability and default of a column. */
record DeclarationText(
        String typeName, Nullability nullability, @Nullable ColumnDefault byDefault) {

    private static final Pattern NULLABILITY = Pattern.compile(" \\((NOT )?NULL\\)(?: |$)");

    /** Formatting the result gives exactly this text again, because replicas of all releases must store equal bytes. */
    static DeclarationText parse(String text) {
        Matcher found = NULLABILITY.matcher(text);
        if (found.find()) {
            DeclarationText parsed = new DeclarationText(
                    text.substring(0, found.start()),
                    found.group(1) == null ? Nullability.NULLABLE : Nullability.NOT_NULL,
                    parseDefault(text.substring(found.end())));
            if (parsed.format().equals(text)) {
                return parsed;
            }
        }
        return new DeclarationText(text, Nullability.UNCHECKED, null);
    }

    private static @Nullable ColumnDefault parseDefault(String text) {
        String value = format(new ColumnDefault.Value(""));
        if (text.startsWith(value)) {
            return new ColumnDefault.Value(text.substring(value.length()));
        }
        for (boolean always : List.of(true, false)) {
            String identity = format(new ColumnDefault.Identity(always, ""));
            if (text.startsWith(identity)) {
                return new ColumnDefault.Identity(always, text.substring(identity.length()));
            }
        }
        return null;
    }

    String format() {
        return nullability == Nullability.UNCHECKED
                ? typeName
                : typeName
                        + (nullability == Nullability.NOT_NULL ? " (NOT NULL)" : " (NULL)")
                        + (byDefault == null ? "" : " " + format(byDefault));
    }

    private static String format(ColumnDefault byDefault) {
        return byDefault.clause()
                + (byDefault instanceof ColumnDefault.Identity identity ? " " + identity.sequence() : "");
    }
}
