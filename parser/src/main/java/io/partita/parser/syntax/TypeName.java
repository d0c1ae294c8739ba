package io.partita.parser.syntax;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A type as it was written: {@code STRING}, {@code VARCHAR(20)}, {@code DECIMAL(10, 2)}, {@code STRING SET},
 * {@code TIMESTAMP WITH TIME ZONE}.
 *
 * @param name the words in upper case, joined by one space; or one name in double quotes
 * @param arguments the numbers in parentheses; empty for none
 * @param element of an array, whose name is LIST
 */
public record TypeName(String name, List<Integer> arguments, Optional<TypeName> element, Position position)
        implements Node {
    public TypeName(String name, List<Integer> arguments, Position position) {
        this(name, arguments, Optional.empty(), position);
    }

    /** An array of this type. */
    public TypeName array() {
        return new TypeName("LIST", List.of(), Optional.of(this), position);
    }

    public TypeName {
        arguments = List.copyOf(arguments);
    }

    /** The spelling of a name whose case counts. */
    public static String quoted(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }

    /** Its name as that of an enum or a domain. Without quotes it has small letters. */
    public Identifier identifier() {
        return name.startsWith("\"")
                ? new Identifier(name.substring(1, name.length() - 1).replace("\"\"", "\""), true, position)
                : new Identifier(name.toLowerCase(Locale.ROOT), false, position);
    }
}
