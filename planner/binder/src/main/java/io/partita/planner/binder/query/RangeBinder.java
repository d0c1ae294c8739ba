package io.partita.planner.binder.query;

import io.partita.engine.api.item.AttributeType;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Relation;
import io.partita.planner.binder.bound.BoundRelation;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.expression.ExpressionBinder;
import io.partita.planner.binder.expression.NestedBinder;
import io.partita.planner.binder.scope.DocumentPlace;
import io.partita.planner.catalog.RelationLookup;
import io.partita.planner.catalog.sample.MemberNames;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.nested.RangedValue;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A variable of FROM that ranges over the elements or members of a value. */
record RangeBinder(RelationScope scope, ExpressionBinder expressions) {
    /** The parser takes the second {@code r} of {@code FROM t.grid r, r x} for a table. So it is, if there is one of that name. */
    Relation orVariable(Relation relation, CommonTables commonTables) {
        if (relation instanceof Relation.TableReference named
                && named.index().isEmpty()
                && !commonTables.has(named.table())
                && (scope.lookup().isNameOfGroup(named.table())
                        || (scope.lookup().isVariable(named.table()) && !isStored(named.table())))) {
            return new Relation.Unnested(
                    Relation.Ranging.BARE,
                    new Expression.PathExpression(
                            named.table(), List.of(), named.table().position()),
                    named.alias(),
                    Optional.empty(),
                    named.position());
        }
        return relation;
    }

    private boolean isStored(Identifier name) {
        try {
            return RelationLookup.find(name, expressions.binding().catalog()) != null;
        } catch (QueryException failure) {
            if (!failure.isDenial()) {
                throw failure;
            }
            return false;
        }
    }

    Supplier<BoundRelation> bind(Relation.Unnested unnested, Supplier<BoundRelation> left, boolean isOuter) {
        Scalar value = expressions
                .documents()
                .flat(
                        unnested.source() instanceof Expression.PathExpression path
                                ? scope.resolve(path)
                                : expressions.bind(NestedBinder.bagAsList(unnested.source())));
        RangedValue rule = rule(unnested, value);
        Identifier name = unnested.alias()
                .orElse(new Identifier(
                        unnested.ranging() == Relation.Ranging.UNNEST
                                        && expressions.binding().has(Meaning.EXACT_CATALOG)
                                        && !expressions.binding().hasDocumentRules()
                                ? "unnest"
                                : lastName(unnested.source()),
                        false,
                        unnested.position()));
        ColumnDescription element = expressions.documents().column(name.text(), value);
        String at = unnested.at().map(Identifier::text).orElse("");
        MemberNames shape = DocumentPlace.of(value, scope).knownShape(expressions.binding());
        boolean hasLists = shape.types().equals(Set.of(AttributeType.L));
        List<ColumnDescription> columns = rule == RangedValue.MEMBERS
                ? List.of(
                        DocumentPlace.typed(
                                element,
                                shape.members().stream()
                                        .flatMap(member -> member.types().stream())
                                        .collect(Collectors.toSet())),
                        new ColumnDescription(at, SqlType.STRING, null, null))
                : List.of(
                        element,
                        new ColumnDescription(at, hasLists ? SqlType.NUMBER : SqlType.ANY, null, null, hasLists));
        scope.add(new FromSource.OfValues(
                name,
                columns,
                at.isEmpty() ? List.of(0) : List.of(0, 1),
                place(value, rule, shape),
                isOfSql(unnested)));
        return () -> new BoundRelation.Unnested(
                left.get(),
                rule == null ? value : rule.of(value),
                isOuter,
                List.of(
                        BoundRelation.Unnested.ELEMENT,
                        unnested.source() instanceof Expression.SetLiteral
                                ? new Scalar.Missing()
                                : BoundRelation.Unnested.PLACE));
    }

    /** Values of several kinds have no one place. */
    private DocumentPlace place(Scalar value, @Nullable RangedValue rule, MemberNames shape) {
        if (rule == RangedValue.MEMBERS || shape.types().size() > 1) {
            return DocumentPlace.UNKNOWN;
        }
        return rule == RangedValue.ELEMENTS && shape.types().contains(AttributeType.M)
                ? DocumentPlace.of(value, scope)
                : DocumentPlace.ofElements(value, scope);
    }

    /** Whether SQL has this form too. The other forms have PartiQL's meaning in every dialect. */
    private static boolean isOfSql(Relation.Unnested unnested) {
        return switch (unnested.ranging()) {
            case UNNEST -> true;
            case UNPIVOT -> false;
            case BARE ->
                unnested.source() instanceof Expression.PathExpression path
                        && !path.steps().isEmpty();
        };
    }

    /** Returns null for the rule of SQL's UNNEST. For a declared list or set, all rules are the same. */
    private @Nullable RangedValue rule(Relation.Unnested unnested, Scalar value) {
        Binding binding = expressions.binding();
        if (unnested.ranging() == Relation.Ranging.UNPIVOT) {
            return RangedValue.MEMBERS;
        }
        if (unnested.ranging() == Relation.Ranging.UNNEST
                || RangedValue.isCollection(expressions.types().of(value).stored())) {
            return null;
        }
        return !isOfSql(unnested) || binding.has(Meaning.PARTIQL_COLLECTIONS) ? RangedValue.ELEMENTS : null;
    }

    private static String lastName(Expression source) {
        return source instanceof Expression.PathExpression path
                ? path.lastName().text()
                : RangedValue.UNNAMED;
    }
}
