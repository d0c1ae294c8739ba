package io.partita.planner.binder;

import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Statement;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.catalog.RelationLookup;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.dependency.Dependencies;
import io.partita.planner.catalog.table.SchemaObject;
import io.partita.planner.catalog.table.View;
import io.partita.planner.plans.Plan;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.TemporaryView;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The statements that create, rename and drop temporary views. */
record TemporaryViewBinder(Binding binding) {
    /** Returns null for a statement that is not on a temporary view. */
    @Nullable
    Plan bind(Statement statement) {
        if (statement instanceof Statement.CreateView create && create.isTemporary()) {
            View view = new ViewDefinitionBinder(binding).create(create).view();
            if (find(create.view()).isPresent() && !create.orReplace()) {
                if (!create.ifNotExists()) {
                    throw taken(create.view());
                }
                return new Plan.ChangingTemporaryViews(List.of(), List.of());
            }
            return new Plan.ChangingTemporaryViews(
                    List.of(), List.of(new TemporaryView(view.name(), view.columns(), view.query(), false)));
        } else if (statement instanceof Statement.RenameView rename
                && find(rename.view()).isPresent()) {
            View copy = ((Plan.RenamingView) new ViewDefinitionBinder(binding).rename(rename))
                    .copy()
                    .view();
            return new Plan.ChangingTemporaryViews(
                    List.of(find(rename.view()).orElseThrow().name()),
                    List.of(new TemporaryView(copy.name(), copy.columns(), copy.query(), false)));
        }
        return drop(statement instanceof Statement.DropSeveral several ? several.drops() : List.of(statement));
    }

    private @Nullable Plan drop(List<? extends Statement> drops) {
        List<String> names = drops.stream()
                .flatMap(drop -> drop instanceof Statement.DropView view ? find(view.view()).stream() : Stream.empty())
                .map(View::name)
                .toList();
        if (!names.isEmpty() && names.size() < drops.size()) {
            throw BindingRefusals.invalid(
                    "\"" + names.get(0)
                            + "\" is a temporary view, and another name is none; drop them in separate statements",
                    drops.get(0).position());
        }
        return names.isEmpty()
                ? null
                : new Plan.ChangingTemporaryViews(
                        ((Statement.DropView) drops.get(0)).cascades() ? withReaders(names) : names, List.of());
    }

    private List<String> withReaders(List<String> names) {
        SqlCatalog catalog = binding.catalog();
        List<View> temporary = catalog.views().values().stream()
                .filter(view -> RelationLookup.isTemporary(view, catalog))
                .toList();
        return Stream.concat(
                        names.stream(),
                        names.stream()
                                .flatMap(name ->
                                        new Dependencies(catalog).readers(SchemaObject.view(name), temporary).stream())
                                .map(View::name))
                .distinct()
                .toList();
    }

    private Optional<View> find(Identifier name) {
        return binding.catalog().temporaryView(name);
    }

    private static QueryException taken(Identifier name) {
        return new QueryException(
                QueryErrorCode.DUPLICATE_TABLE,
                "there is a temporary view \"" + name.text() + "\" already; write CREATE OR REPLACE",
                name.position());
    }
}
