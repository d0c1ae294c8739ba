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
 * @param alias PostgreSQL's name for the type of a column, such as INET or SERIAL, if this type stands in for it
 */
public record TypeName(
        String name, List<Integer> arguments, Optional<TypeName> element, Optional<String> alias, Position position)
        implements Node {
    public TypeName(String name, List<Integer> arguments, Position position) {
        this(name, arguments, Optional.empty(), Optional.empty(), position);
    }

    /** An array of this type. */
    public TypeName array() {
        return new TypeName("LIST", List.of(), Optional.of(this), Optional.empty(), position);
    }

    /** The same type at another place. */
    public TypeName at(Position other) {
        return new TypeName(name, arguments, element.map(each -> each.at(other)), alias, other);
    }

    public TypeName standingFor(String written) {
        return new TypeName(name, arguments, element, Optional.of(written), position);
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
