package io.partita.planner.writes.schema.restore;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.restore.RestoreMark;
import io.partita.engine.api.restore.SavedSequences;
import io.partita.engine.api.table.ColumnDefault;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSchema;
import io.partita.planner.catalog.Sequence;
import io.partita.planner.catalog.Sequences;
import io.partita.planner.catalog.constraint.RestoredRules;
import io.partita.planner.catalog.constraint.TableRules;
import io.partita.planner.catalog.table.TableTraits;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.session.Execution.Warning;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Gives a restored table sequences of its own, as they were at the restored time. For one attempt to adopt the table. */
final class RestoredSequences {
    /** The name in a call of NEXTVAL, with what stands before it in the first group. */
    private static final Pattern DRAWN =
            Pattern.compile("(?i)(\\bNEXTVAL\\s*\\([^']*'(?:\"?public\"?\\.)?\"?)([^'\"]+)");

    private final ReadContext reads;
    private final Sequences sequences;
    private final TableDefinition table;
    private final RestoreMark mark;
    private final List<Created> created = new ArrayList<>();

    /** @param shared the live sequence of the source, as it was before the rows were read */
    private record Created(
            Sequence own, List<String> columns, @Nullable Sequence shared) {}

    /** @param table with its marked record */
    RestoredSequences(ReadContext reads, Sequences sequences, TableDefinition table, RestoreMark mark) {
        this.reads = reads;
        this.sequences = sequences;
        this.table = table;
        this.mark = mark;
    }

    /** Creates the sequences, and returns a schema that draws from them. */
    TableSchema adopt(TableSchema schema) {
        TableSchema source = RestoredRules.settled(table.schema());
        Map<String, String> names = new HashMap<>();
        for (String name : SavedSequences.names(source)) {
            List<String> columns = schema.columns().stream()
                    .filter(column -> drawnBy(column).contains(name))
                    .map(ColumnDefinition::name)
                    .toList();
            names.put(
                    name,
                    mark.kind() == RestoreMark.Kind.WITH_DATABASE ? advance(name, columns) : create(name, columns));
        }
        schema.columns().stream()
                .flatMap(column -> drawnBy(column).stream())
                .distinct()
                .filter(name -> !names.containsKey(name) && sequences.find(name) == null)
                .forEach(name -> warn("a default of table \"" + table.name() + "\" draws from the sequence \"" + name
                        + "\", which is gone; CREATE SEQUENCE makes it again"));
        TableSchema drawing = TableRules.of(schema)
                .withSequences(RestoredRules.ofSource(source).sequences().stream()
                        .map(name -> renamed(name, names))
                        .toList())
                .in(new TableSchema(
                        schema.columns().stream()
                                .map(column -> drawing(column, names))
                                .toList(),
                        schema.options(),
                        schema.comment()));
        return mark.kind() == RestoreMark.Kind.WITH_DATABASE ? drawing : drawing.withoutIdentityRanges();
    }

    /** Drops the new sequences, after the table has not got them. */
    void discard() {
        created.forEach(each -> sequences.drop(each.own().name()));
    }

    /** Comes after the adoption. Until then, users who may not adopt the table have numbered its rows from the sequences of the source. */
    void passLateRows() {
        created.stream()
                .filter(each -> each.shared() != null
                        && !each.shared().equals(sequences.find(each.shared().name())))
                .forEach(each -> passRows(each.own(), each.columns()));
    }

    private String create(String name, List<String> columns) {
        Sequence shared = sequences.find(name);
        Sequence known = saved(name);
        if (known == null) {
            known = shared;
        }
        if (known == null) {
            known = new Sequence(name, 1, 1, 0);
            warn("the sequence \"" + name + "\" is neither in the backup nor in the database, so table \""
                    + table.name() + "\" counts on from its highest number in steps of 1; ALTER SEQUENCE changes that");
        }
        String wanted =
                !mark.isCopy() ? name : table.name() + "_" + (columns.isEmpty() ? name : columns.get(0) + "_seq");
        String own = sequences.createUnderFreeName(known.named(wanted));
        created.add(new Created(known.named(own), columns, shared));
        passRows(known.named(own), columns);
        return own;
    }

    /** The table of sequences may come from another backup than this table. In a global table, the rows have numbers of other regions too. */
    private String advance(String name, List<String> columns) {
        if (TableTraits.identityRange(table) >= 0) {
            return name;
        }
        Sequence restored = sequences.find(name);
        if (restored == null) {
            return create(name, columns);
        }
        Sequence saved = saved(name);
        if (saved == null) {
            passRows(restored, columns);
        } else if (!saved.equals(restored)) {
            sequences.change(name, other -> saved);
        }
        return name;
    }

    private @Nullable Sequence saved(String name) {
        Item item = SavedSequences.find(table.schema(), name);
        return item == null ? null : Sequences.sequence(item);
    }

    /** Moves a sequence beyond the numbers in some columns. Those outside its range cannot be given twice. */
    private void passRows(Sequence sequence, List<String> columns) {
        if (columns.isEmpty() || sequence.limits().cycles()) {
            return;
        }
        BigDecimal min = BigDecimal.valueOf(sequence.limits().min());
        BigDecimal max = BigDecimal.valueOf(sequence.limits().max());
        LongSummaryStatistics numbers = new LongSummaryStatistics();
        ReadOptions options = ReadOptions.DEFAULT
                .withConsistent(true)
                .withProjection(Projection.of(columns.stream().map(Path::of).toList()));
        do {
            reads.execution().checkRunning();
            Page page = reads.store().scan(new ScanRequest(table.name(), null, 0, 1, options));
            for (Item item : page.items()) {
                for (String column : columns) {
                    if (item.get(column) instanceof AttributeValue.NumberValue number
                            && number.value().compareTo(min) >= 0
                            && number.value().compareTo(max) <= 0) {
                        numbers.accept(number.value().longValue());
                    }
                }
            }
            options = options.startingAfter(page.lastKey());
        } while (options.startKey() != null);
        if (numbers.getCount() > 0) {
            sequences.pass(sequence.name(), sequence.increment() > 0 ? numbers.getMax() : numbers.getMin());
        }
    }

    private static List<String> drawnBy(ColumnDefinition column) {
        if (column.byDefault() instanceof ColumnDefault.Value value) {
            return DRAWN.matcher(value.expression())
                    .results()
                    .map(call -> call.group(2).toLowerCase(Locale.ROOT))
                    .toList();
        }
        return column.byDefault() instanceof ColumnDefault.Identity identity ? List.of(identity.sequence()) : List.of();
    }

    private static ColumnDefinition drawing(ColumnDefinition column, Map<String, String> names) {
        if (column.byDefault() instanceof ColumnDefault.Value value) {
            return column.withDefault(new ColumnDefault.Value(DRAWN.matcher(value.expression())
                    .replaceAll(call -> Matcher.quoteReplacement(call.group(1) + renamed(call.group(2), names)))));
        }
        return column.byDefault() instanceof ColumnDefault.Identity identity
                ? column.withDefault(new ColumnDefault.Identity(identity.always(), renamed(identity.sequence(), names)))
                : column;
    }

    private static String renamed(String name, Map<String, String> names) {
        return names.getOrDefault(name.toLowerCase(Locale.ROOT), name);
    }

    private void warn(String text) {
        reads.execution().warn(new Warning(Warning.RESTORED_OTHERWISE, text));
    }
}
