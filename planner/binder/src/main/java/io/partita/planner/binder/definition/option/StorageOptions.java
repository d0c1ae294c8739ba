package io.partita.planner.binder.definition.option;

import io.partita.parser.syntax.Statement;
import io.partita.planner.binder.context.Binding;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** PostgreSQL's options for the files of a table or index, which have nothing to act on. */
public final class StorageOptions {
    private static final Pattern NAMES = Pattern.compile(
            "fillfactor|oids|(log_)?(auto)?vacuum_\\w+|parallel_workers|toast_tuple_target|deduplicate_items|pages_per_range|autosummarize",
            Pattern.CASE_INSENSITIVE);

    private StorageOptions() {}

    /** Warns of those among some options, and returns the others. */
    public static List<Statement.Option> without(List<Statement.Option> options, Binding binding) {
        List<Statement.Option> others = new ArrayList<>();
        for (Statement.Option option : options) {
            if (NAMES.matcher(option.name().text()).matches()) {
                binding.warnWithoutEffect("the option " + option.name().text());
            } else {
                others.add(option);
            }
        }
        return others;
    }
}
