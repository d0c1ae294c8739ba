package io.partita.planner.binder;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.script.ScriptReader;
import io.partita.parser.syntax.Position;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.query.ViewQueryBinder;
import io.partita.planner.binder.view.ViewBinder;
import io.partita.planner.catalog.SequenceFunction;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.table.SchemaObject;
import io.partita.planner.catalog.table.View;
import io.partita.planner.values.error.QueryException;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Derives the edges of a view in the graph of dependencies, by binding it. */
public final class ViewUses {
    private static final Pattern DRAW = Pattern.compile(
            "(?i)(?:(?:NEXT|CURR|SET)VAL\\s*\\(\\s*(?:CAST\\s*\\(\\s*)?'((?:[^']|'')++)'|NEXT\\s+VALUE\\s+FOR\\s+([\\w.\"$]++))");

    private ViewUses() {}

    /** All that a view uses, also through other views. One that cannot be read still counts as a user of its former tables. */
    public static Set<SchemaObject> of(View view, SqlCatalog catalog) {
        Set<SchemaObject> used = new HashSet<>(Set.of(SchemaObject.view(view.name())));
        add(view, catalog, used);
        used.remove(SchemaObject.view(view.name()));
        return used;
    }

    private static void add(View view, SqlCatalog catalog, Set<SchemaObject> used) {
        Binding binding = ViewDefinitionBinder.outsideStatements(catalog);
        try {
            new ViewBinder(binding, ViewQueryBinder::bind).bind(view, Position.NONE, List.of());
        } catch (QueryException unreadable) {
            CallLimit.current().check();
            view.tables().forEach(table -> used.add(SchemaObject.table(table)));
        }
        binding.definitions().objects().forEach(used::add);
        binding.definitions().views().stream().flatMap(ViewUses::sequences).forEach(used::add);
        for (View query : binding.definitions()
                .materialized()
                .flatMap(table -> catalog.queryOf(table).stream())
                .toList()) {
            if (used.add(SchemaObject.view(query.name()))) {
                add(query, catalog, used);
            }
        }
    }

    /** The binder takes the name of a sequence for a value, so the text has to show it. Only a token begins a call, and no word within a string. */
    private static Stream<SchemaObject> sequences(View view) {
        String text = view.query();
        Matcher call = DRAW.matcher(text);
        return ScriptReader.tokens(text)
                .filter(token -> call.region(token.offset(), text.length()).lookingAt())
                .map(token -> Objects.toString(call.group(1), call.group(2)).replace("''", "'"))
                .flatMap(name -> Stream.ofNullable(SequenceFunction.name(AttributeValue.of(name))))
                .map(SchemaObject::sequence);
    }
}
