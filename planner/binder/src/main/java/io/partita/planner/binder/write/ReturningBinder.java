package io.partita.planner.binder.write;

import io.partita.engine.api.error.RefusalTexts;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Query.AllColumns;
import io.partita.parser.syntax.Statement.Returning;
import io.partita.parser.syntax.Statement.ReturningImage;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.expression.ExpressionBinder;
import io.partita.planner.binder.query.SelectListBinder;
import io.partita.planner.binder.scope.Scope;
import io.partita.planner.binder.table.TableScope;
import io.partita.planner.plans.WritePlan.Image;
import io.partita.planner.plans.WritePlan.Returned;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.ColumnDescription;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** RETURNING. */
final class ReturningBinder {
    /** Which statement returns. */
    enum WriteKind {
        INSERT,
        UPDATE,
        DELETE
    }

    private final Binding binding;
    private final TableScope scope;
    private final @Nullable WriteScope others;

    /** @param others the names of an UPDATE or DELETE, whose query reads its other tables; null for an INSERT */
    ReturningBinder(Binding binding, TableScope scope, @Nullable WriteScope others) {
        this.binding = binding;
        this.scope = scope;
        this.others = others;
    }

    @Nullable
    Returned bind(Optional<Returning> clause, WriteKind statement) {
        if (clause.isEmpty()) {
            return null;
        }
        Returning returning = clause.get();
        Image image = returning.image().map(ReturningBinder::image).orElse(defaultImage(statement));
        checkImage(returning, image, statement);
        Scope names = others == null || others.written().others().isEmpty() ? scope : new ReturnedScope(scope, others);
        SelectListBinder list = new SelectListBinder(scope, new ExpressionBinder(binding, names));
        List<Query.SelectItem> written = names instanceof ReturnedScope && binding.has(Meaning.COLUMN_LISTS)
                ? returning.items().stream().flatMap(this::withOtherTables).toList()
                : returning.items();
        if (written.isEmpty() || (written.size() == 1 && isOwnStar(written.get(0)) && scope.view() == null)) {
            boolean whole = image == Image.ALL_NEW || image == Image.ALL_OLD;
            return new Returned(image, List.of(), whole ? SelectListBinder.known(scope.table()) : List.of());
        }
        List<SelectListBinder.Item> items = list.bind(written.stream()
                .flatMap(this::expanded)
                .map(item -> names instanceof ReturnedScope both ? both.labelled(item) : item)
                .toList());
        return new Returned(
                image,
                items.stream().map(SelectListBinder.Item::scalar).toList(),
                items.stream()
                        .map(item -> names instanceof ReturnedScope both ? both.describe(item) : item.column())
                        .toList());
    }

    private Stream<Query.SelectItem> withOtherTables(Query.SelectItem item) {
        return item instanceof AllColumns star && star.qualifier().isEmpty()
                ? Stream.concat(
                        Stream.of(item),
                        others.otherNames().map(name -> new AllColumns(Optional.of(name), star.position())))
                : Stream.of(item);
    }

    private boolean isOwnStar(Query.SelectItem item) {
        return item instanceof AllColumns star
                && star.qualifier().map(scope::isTable).orElse(true);
    }

    /** Beside other items, a star stands for the columns that are known. */
    private Stream<Query.SelectItem> expanded(Query.SelectItem item) {
        if (!(item instanceof AllColumns star)) {
            return Stream.of(item);
        }
        Position at = star.position();
        List<ColumnDescription> columns;
        if (isOwnStar(star)) {
            columns = scope.view() == null
                    ? SelectListBinder.known(binding.names().expand(scope.table()))
                    : scope.view().columns();
        } else if (others != null) {
            columns = others.columns(star);
        } else {
            throw BindingRefusals.starOfUnknownTable(star.qualifier().orElseThrow());
        }
        return columns.stream()
                .map(column -> new Identifier(column.label(), true, at))
                .map(name -> new Query.Output(
                        star.qualifier()
                                .map(table -> new Expression.PathExpression(
                                        table, List.of(new Expression.NameStep(name, Position.NONE)), at))
                                .orElse(new Expression.PathExpression(name, List.of(), at)),
                        Optional.of(name),
                        at));
    }

    private static Image defaultImage(WriteKind statement) {
        return statement == WriteKind.DELETE ? Image.ALL_OLD : Image.ALL_NEW;
    }

    private static Image image(ReturningImage image) {
        return switch (image) {
            case ALL_OLD -> Image.ALL_OLD;
            case MODIFIED_OLD -> Image.MODIFIED_OLD;
            case ALL_NEW -> Image.ALL_NEW;
            case MODIFIED_NEW -> Image.MODIFIED_NEW;
        };
    }

    private void checkImage(Returning returning, Image image, WriteKind statement) {
        if (statement == WriteKind.DELETE && image != Image.ALL_OLD) {
            throw BindingRefusals.invalid(RefusalTexts.returningOfDelete(words(image)), returning.position());
        }
        boolean modified = image == Image.MODIFIED_NEW || image == Image.MODIFIED_OLD;
        if (statement == WriteKind.INSERT && modified) {
            throw BindingRefusals.invalid(
                    "INSERT writes whole items: RETURNING ALL NEW * or RETURNING ALL OLD *", returning.position());
        }
        boolean star = returning.items().stream().allMatch(AllColumns.class::isInstance);
        if (modified && !star) {
            throw BindingRefusals.invalid(
                    "the modified attributes are returned as they are: RETURNING " + words(image) + " *",
                    returning.position());
        }
    }

    private static String words(Image image) {
        return image.name().replace('_', ' ');
    }
}
