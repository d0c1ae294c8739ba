package io.partita.planner.statements.dump;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.catalog.Sequence;
import io.partita.planner.catalog.SequenceFunction;
import io.partita.planner.catalog.column.IdentityColumn;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.dependency.TableSequences;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableTraits;
import io.partita.planner.values.text.StoredLiteral;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The statements for the sequences of a database. The sequence of an identity column is created by its table. */
final class DumpedSequences {
    private final Map<String, Sequence> all = new TreeMap<>();

    /** The name that the sequence of each identity column has after the load. AUTO_INCREMENT cannot choose it. */
    private final Map<String, String> ofIdentities = new HashMap<>();

    DumpedSequences(List<Sequence> sequences, List<SqlTable> tables) {
        sequences.forEach(sequence -> all.put(sequence.name(), sequence));
        for (SqlTable table : tables) {
            identity(table)
                    .ifPresent(sequence -> ofIdentities.put(
                            sequence.name(), isAutoIncrement(table) ? usualName(table) : sequence.name()));
        }
    }

    private Optional<Sequence> identity(SqlTable table) {
        return Optional.ofNullable(IdentityColumn.of(table.definition()))
                .map(column -> all.get(column.identity().sequence().toLowerCase(Locale.ROOT)));
    }

    private static boolean isAutoIncrement(SqlTable table) {
        return table.definition().tags().containsKey(TableTraits.AUTO_INCREMENT_TAG);
    }

    private static String usualName(SqlTable table) {
        return madeName(table).toLowerCase(Locale.ROOT);
    }

    private static String madeName(SqlTable table) {
        return table.name() + "_" + IdentityColumn.of(table.definition()).name() + "_seq";
    }

    private static String spelt(Sequence sequence) {
        return RuleText.ofUnfoldedName(Objects.requireNonNullElse(sequence.spelling(), sequence.name()));
    }

    List<String> creation() {
        return all.values().stream()
                .filter(sequence -> !ofIdentities.containsKey(sequence.name()))
                .map(sequence -> "CREATE SEQUENCE " + spelt(sequence) + options(sequence))
                .toList();
    }

    /** What follows AS IDENTITY in the definition of a table. */
    String identityOptions(SqlTable table) {
        return identity(table)
                .map(sequence -> (sequence.name().equals(usualName(table)) && sequence.isSpelt(madeName(table))
                                ? ""
                                : "SEQUENCE NAME " + spelt(sequence))
                        + options(sequence))
                .filter(options -> !options.isEmpty())
                .map(options -> " (" + options.strip() + ")")
                .orElse("");
    }

    /** The statements that need the table. If the table of a sequence records no column for it, any will do. */
    List<String> after(SqlTable table) {
        Stream<String> numbering = identity(table).stream()
                .filter(sequence -> isAutoIncrement(table) && !options(sequence).isEmpty())
                .map(sequence -> RuleText.ofName(usualName(table)) + options(sequence) + " RESTART");
        Stream<String> owned = table.rules().sequences().stream()
                .map(name -> name.toLowerCase(Locale.ROOT))
                .filter(name -> all.containsKey(name) && !ofIdentities.containsKey(name))
                .map(name -> RuleText.ofName(name) + " OWNED BY " + RuleText.ofName(table.name()) + "."
                        + RuleText.ofName(new TableSequences(table)
                                .ownerOf(name)
                                .orElse(table.columns().get(0).name())));
        return Stream.concat(numbering, owned).map("ALTER SEQUENCE "::concat).toList();
    }

    /** SETVAL, unlike RESTART, can also express a sequence that has given its last number. */
    List<String> positions() {
        return all.values().stream()
                .filter(sequence -> sequence.taken() > 0
                        || sequence.start() != sequence.limits().first())
                .map(sequence ->
                        "SELECT SETVAL(" + argument(ofIdentities.getOrDefault(sequence.name(), sequence.name())) + ", "
                                + (sequence.taken() > 0 ? sequence.last() : sequence.start() + ", FALSE") + ")")
                .sorted()
                .toList();
    }

    private static String argument(String name) {
        return StoredLiteral.text(
                name.equals(SequenceFunction.name(AttributeValue.of(name))) ? name : '"' + name + '"');
    }

    private static String options(Sequence sequence) {
        Sequence.Limits limits = sequence.limits();
        return (limits.first() == 1 && sequence.increment() > 0 && limits.min() == Long.MIN_VALUE && !limits.cycles()
                        ? ""
                        : " START WITH " + limits.first())
                + (sequence.increment() == 1 ? "" : " INCREMENT BY " + sequence.increment())
                + (limits.min() == Long.MIN_VALUE && !limits.cycles() ? "" : " MINVALUE " + limits.min())
                + (limits.max() == Long.MAX_VALUE && !limits.cycles() ? "" : " MAXVALUE " + limits.max())
                + (limits.cycles() ? " CYCLE" : "");
    }
}
