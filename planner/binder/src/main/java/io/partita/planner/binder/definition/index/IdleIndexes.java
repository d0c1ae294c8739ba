package io.partita.planner.binder.definition.index;

import io.partita.parser.syntax.Alteration;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Statement;
import io.partita.planner.binder.definition.sketch.Refusal;
import io.partita.planner.binder.definition.sketch.TableSketch;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Meaning;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The indexes of a sketch that have no effect. Their declarations are kept, for the catalog and for the migrations that rename or drop them. */
public record IdleIndexes(TableSketch sketch) {

    /** Whether an index searches within values, or is on whole documents, which no key can hold. */
    public boolean takes(Statement.IndexDeclaration index, boolean isUnique) {
        return index.method().isPresent()
                || (!isUnique
                        && sketch.binding.has(Meaning.WIDER_DEFINITIONS)
                        && index.columns().stream()
                                .anyMatch(column -> column.value() instanceof Expression.PathExpression path
                                        && path.steps().isEmpty()
                                        && sketch.find(path.root())
                                                .filter(slot -> !slot.isPackable())
                                                .isPresent()));
    }

    public void add(Statement.IndexDeclaration index, boolean isUnique) {
        if (isUnique) {
            throw Refusal.invalid("only a plain index can be UNIQUE; leave out USING", index.position());
        }
        List<String> columns = Stream.concat(
                        index.columns().stream().map(Statement.IndexColumn::value), index.where().stream())
                .flatMap(part -> RuleText.roots(sketch.scope().unqualified(part)).stream())
                .map(sketch.scope()::name)
                .distinct()
                .toList();
        String name =
                index.name().map(this::free).orElseGet(() -> sketch.madeNames().ofIndex(index));
        sketch.idleIndexes.put(name, columns);
        sketch.notes.index(name, index);
        sketch.binding.warnWithoutEffect(
                index.method()
                        .map(method -> "USING " + method)
                        .orElse("an index on JSON, an array or a column without a type"),
                "the index " + name + " is not built, and queries find the same rows without it");
    }

    public String free(Identifier name) {
        if (sketch.names().find(name, sketch.partNames()) != null) {
            throw new QueryException(
                    QueryErrorCode.DUPLICATE_TABLE,
                    "table \"" + sketch.name + "\" has an index \"" + name.text() + "\" already",
                    name.position());
        }
        return name.text();
    }

    public @Nullable String find(Identifier name) {
        return sketch.names().find(name, sketch.idleIndexes.keySet());
    }

    /** Takes a change if it drops or renames such an index. */
    public boolean change(Alteration alteration) {
        if (alteration instanceof Alteration.RenameConstraint rename && find(rename.constraint()) != null) {
            sketch.notes.rename(find(rename.constraint()), rename.name().text());
            sketch.idleIndexes.put(free(rename.name()), sketch.idleIndexes.remove(find(rename.constraint())));
            return true;
        }
        return alteration instanceof Alteration.DropTableIndex drop
                && sketch.idleIndexes.remove(find(drop.index())) != null;
    }
}
