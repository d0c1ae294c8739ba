package io.partita.planner.binder.write;

import io.partita.parser.syntax.Statement.CopyOption;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.catalog.table.NameMatch;
import io.partita.planner.plans.CopyFormat;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads the options of one COPY. Each is taken once, and those that are left do not apply. */
final class CopyOptions {
    private final Map<String, CopyOption> left = new LinkedHashMap<>();
    private final List<String> applicable = new ArrayList<>();
    private final boolean loads;
    private final List<String> columns;
    private final Binding binding;

    CopyOptions(List<CopyOption> options, boolean loads, List<String> columns, Binding binding) {
        this.loads = loads;
        this.columns = columns;
        this.binding = binding;
        for (CopyOption option : options) {
            if (left.put(option.name(), option) != null) {
                throw invalid(option, "is given twice");
            }
        }
    }

    CopyFormat format() {
        String name = choice("FORMAT", "text", List.of("text", "csv", "binary"));
        String unused = choice("ENCODING", "utf8", List.of("utf8", "utf-8"));
        take("FREEZE").ifPresent(option -> binding.warnWithoutEffect(option.name()));
        CopyFormat format = name.equals("binary") ? CopyFormat.BINARY : ofLines(name.equals("csv"));
        if (!left.isEmpty()) {
            throw invalid(
                    left.values().iterator().next(),
                    "does not apply; this direction and format take " + String.join(", ", applicable));
        }
        return format;
    }

    private CopyFormat ofLines(boolean isCsv) {
        char quote = isCsv ? character("QUOTE", '"', left.containsKey("DELIMITER") ? "" : ",") : '"';
        char delimiter = isCsv
                ? character("DELIMITER", ',', String.valueOf(quote))
                : character("DELIMITER", '\t', "\\.abcdefghijklmnopqrstuvwxyz0123456789N");
        return new CopyFormat(
                isCsv ? CopyFormat.Kind.CSV : CopyFormat.Kind.TEXT,
                delimiter,
                take("NULL")
                        .map(option -> text(option, delimiter + (isCsv ? String.valueOf(quote) : "")))
                        .orElse(isCsv ? "" : "\\N"),
                header(),
                quote,
                isCsv ? character("ESCAPE", quote, "") : '\\',
                isCsv && !loads ? columns("FORCE_QUOTE") : Set.of(),
                isCsv && loads ? columns("FORCE_NOT_NULL") : Set.of(),
                isCsv && loads ? columns("FORCE_NULL") : Set.of());
    }

    private Optional<CopyOption> take(String name) {
        applicable.add(name);
        return Optional.ofNullable(left.remove(name));
    }

    private CopyFormat.Header header() {
        List<String> values = new ArrayList<>(List.of("true", "false", "on", "off", "1", "0"));
        if (loads) {
            values.add("match");
        }
        return switch (choice("HEADER", "false", values)) {
            case "match" -> CopyFormat.Header.MATCH;
            case "true", "on", "1" -> CopyFormat.Header.NAMES;
            default -> CopyFormat.Header.NONE;
        };
    }

    private String choice(String name, String byDefault, List<String> values) {
        CopyOption option = take(name).orElse(null);
        if (option == null) {
            return byDefault;
        }
        String value = option.value().orElse("true").toLowerCase(Locale.ROOT);
        if (!values.contains(value) || !option.columns().isEmpty()) {
            throw invalid(option, "takes one of " + String.join(", ", values));
        }
        return value;
    }

    private char character(String name, char byDefault, String forbidden) {
        CopyOption option = take(name).orElse(null);
        if (option == null) {
            return byDefault;
        }
        String text = text(option, forbidden);
        if (text.length() != 1) {
            throw invalid(option, "takes one character; a tab is E'\\t'");
        }
        return text.charAt(0);
    }

    private static String text(CopyOption option, String forbidden) {
        String text = option.value().orElseThrow(() -> invalid(option, "takes a text in single quotes"));
        if ((forbidden + "\r\n").chars().anyMatch(character -> text.indexOf(character) >= 0)) {
            throw invalid(option, "has a character that means something else in this format; choose another");
        }
        return text;
    }

    private Set<String> columns(String name) {
        CopyOption option = take(name).orElse(null);
        if (option == null) {
            return Set.of();
        } else if (option.value().equals(Optional.of("*"))) {
            return CopyFormat.ALL_COLUMNS;
        } else if (option.columns().isEmpty()) {
            throw invalid(option, "takes * or columns in parentheses");
        }
        return option.columns().stream()
                .map(column -> Optional.ofNullable(NameMatch.of(column, columns).found())
                        .orElseThrow(() -> invalid(option, "names " + column.text() + ", which is not copied")))
                .collect(Collectors.toSet());
    }

    private static QueryException invalid(CopyOption option, String cause) {
        return new QueryException(
                QueryErrorCode.INVALID_VALUE, "the option " + option.name() + " of COPY " + cause, option.position());
    }
}
