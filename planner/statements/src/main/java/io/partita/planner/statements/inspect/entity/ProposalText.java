package io.partita.planner.statements.inspect.entity;

import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.syntax.TypeName;
import io.partita.planner.catalog.table.DefinitionText;
import io.partita.planner.values.text.StoredLiteral;
import java.util.Locale;
import java.util.Set;

/** Names and texts in a form that the dialects {@code sql} and {@code postgresql} read alike. */
final class ProposalText {
    private ProposalText() {}

    /** Quotes keep the capitals of a name in every dialect. */
    static String name(String name) {
        return name.equals(name.toLowerCase(Locale.ROOT)) ? DefinitionText.name(name) : TypeName.quoted(name);
    }

    static String literal(String text) {
        return StoredLiteral.of(AttributeValue.of(text));
    }

    /** Takes text, a number or a boolean. */
    static String literal(AttributeValue value) {
        return value instanceof AttributeValue.StringValue text
                ? literal(text.value())
                : String.valueOf(KeyText.text(value));
    }

    /** A plain name after some words, which it adds to those that are taken. */
    static String free(String words, Set<String> taken) {
        String plain = words.toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N}]+", "_")
                .replaceAll("^_|_$", "");
        String name = plain;
        for (int number = 2; name.isEmpty() || !taken.add(name); number++) {
            name = plain + "_" + number;
        }
        return name;
    }
}
