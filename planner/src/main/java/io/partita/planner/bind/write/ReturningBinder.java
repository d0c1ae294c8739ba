package io.partita.planner.bind.write;

import io.partita.engine.api.error.RefusalTexts;
import io.partita.parser.syntax.Query.AllColumns;
import io.partita.parser.syntax.Statement.Returning;
import io.partita.parser.syntax.Statement.ReturningImage;
import io.partita.planner.bind.context.Binding;
import io.partita.planner.bind.context.BindingRefusals;
import io.partita.planner.bind.expression.ExpressionBinder;
import io.partita.planner.bind.query.SelectListBinder;
import io.partita.planner.bind.table.TableScope;
import io.partita.planner.model.plan.WritePlan.Image;
import io.partita.planner.model.plan.WritePlan.Returned;
import java.util.List;
import java.util.Optional;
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

    ReturningBinder(Binding binding, TableScope scope) {
        this.binding = binding;
        this.scope = scope;
    }

    @Nullable
    Returned bind(Optional<Returning> clause, WriteKind statement) {
        if (clause.isEmpty()) {
            return null;
        }
        Returning returning = clause.get();
        Image image = returning.image().map(ReturningBinder::image).orElse(defaultImage(statement));
        checkImage(returning, image, statement);
        SelectListBinder list = new SelectListBinder(scope, new ExpressionBinder(binding, scope));
        if (returning.items().isEmpty() || list.isStar(returning.items())) {
            boolean whole = image == Image.ALL_NEW || image == Image.ALL_OLD;
            return new Returned(image, List.of(), whole ? SelectListBinder.known(scope.table()) : List.of());
        }
        List<SelectListBinder.Item> items = list.bind(returning.items());
        return new Returned(
                image,
                items.stream().map(SelectListBinder.Item::scalar).toList(),
                items.stream().map(SelectListBinder.Item::column).toList());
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
