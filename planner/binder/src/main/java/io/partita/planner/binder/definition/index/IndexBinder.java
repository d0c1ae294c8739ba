package io.partita.planner.binder.definition.index;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.IndexDefinition.Scope;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.validation.TableValidation;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Statement.IndexColumn;
import io.partita.parser.syntax.Statement.IndexDeclaration;
import io.partita.parser.syntax.Statement.IndexKind;
import io.partita.parser.syntax.Statement.KeyRole;
import io.partita.parser.syntax.Statement.ProjectionClause;
import io.partita.parser.syntax.TypeName;
import io.partita.planner.binder.definition.sketch.KnownAttributeTypes;
import io.partita.planner.binder.definition.sketch.Refusal;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.values.error.QueryException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The declaration of an index to its definition. Without PARTITION KEY and SORT KEY the columns stand for them in
 * this order; a local index has the partition key of its table and needs only its sort key.
 */
public final class IndexBinder {
    private final Supplier<KeySchema> tableKey;
    private final KnownAttributeTypes attributes;

    public IndexBinder(Supplier<KeySchema> tableKey, KnownAttributeTypes attributes) {
        this.tableKey = tableKey;
        this.attributes = attributes;
    }

    public IndexDefinition bind(IndexDeclaration declaration, String name) {
        declaration.where().ifPresent(where -> {
            throw onlyAttributes(where);
        });
        boolean local = declaration.kind() == IndexKind.LOCAL;
        if (local && !declaration.options().isEmpty()) {
            throw withoutOptions(declaration.options().get(0).position());
        }
        return new IndexDefinition(
                name,
                local ? Scope.LOCAL : Scope.GLOBAL,
                local ? localKey(declaration) : globalKey(declaration),
                projection(declaration.projection()));
    }

    /** Without PARTITION KEY, the first column that has no role is the partition key. All others that have none are in the sort key. */
    private KeySchema globalKey(IndexDeclaration declaration) {
        List<IndexColumn> columns = declaration.columns();
        List<IndexColumn> partitions = columns.stream()
                .filter(column -> column.key().equals(Optional.of(KeyRole.PARTITION_KEY)))
                .toList();
        if (partitions.isEmpty()) {
            partitions = Stream.ofNullable(first(columns, null)).toList();
        }
        if (partitions.isEmpty()) {
            throw Refusal.invalid(
                    "the index " + declaration.name().map(Identifier::text).orElse("")
                            + " has no partition key; write a column as name PARTITION KEY",
                    declaration.position());
        }
        List<IndexColumn> sorts =
                columns.stream().filter(Predicate.not(partitions::contains)).toList();
        for (List<IndexColumn> part : List.of(partitions, sorts)) {
            if (part.size() > TableValidation.MAX_KEY_PARTS) {
                throw Refusal.invalid(
                        "the partition key and the sort key of an index have at most " + TableValidation.MAX_KEY_PARTS
                                + " columns each; other attributes go into PROJECTION INCLUDE (…)",
                        part.get(TableValidation.MAX_KEY_PARTS).position());
            }
        }
        Set<String> names = new HashSet<>();
        for (IndexColumn column : columns) {
            if (!names.add(attribute(column).name())) {
                throw Refusal.twice("key column", name(column));
            }
        }
        return new KeySchema(
                partitions.stream().map(this::attribute).toList(),
                sorts.stream().map(this::attribute).toList());
    }

    private KeySchema localKey(IndexDeclaration declaration) {
        List<IndexColumn> columns = declaration.columns();
        IndexColumn sort = only(declaration, KeyRole.SORT_KEY);
        IndexColumn partition = only(declaration, KeyRole.PARTITION_KEY);
        if (partition == null && columns.size() == 2) {
            partition = first(columns, sort);
        }
        if (partition != null && !attribute(partition).equals(tableKey.get().partition())) {
            throw Refusal.invalid(
                    "a local index has the partition key of its table, "
                            + tableKey.get().partition().name() + ", not "
                            + name(partition).text() + "; make it a GLOBAL INDEX, or name its sort key alone",
                    partition.position());
        }
        if (sort == null) {
            sort = first(columns, partition);
        }
        if (sort == null || columns.size() > 2) {
            throw Refusal.invalid(
                    "a local index has exactly one sort key: LOCAL INDEX "
                            + declaration.name().map(Identifier::text).orElse("") + " (name SORT KEY)",
                    declaration.position());
        }
        if (!tableKey.get().hasSort()) {
            throw Refusal.invalid(
                    "a table without a sort key cannot have local indexes; make it a GLOBAL INDEX",
                    declaration.position());
        }
        return new KeySchema(tableKey.get().partition(), attribute(sort));
    }

    private static @Nullable IndexColumn only(IndexDeclaration declaration, KeyRole role) {
        IndexColumn found = null;
        for (IndexColumn column : declaration.columns()) {
            if (column.key().equals(Optional.of(role))) {
                if (found != null) {
                    throw Refusal.invalid(
                            "the index "
                                    + declaration.name().map(Identifier::text).orElse("") + " has two columns with "
                                    + role.name().replace('_', ' '),
                            column.position());
                }
                found = column;
            }
        }
        return found;
    }

    private static @Nullable IndexColumn first(List<IndexColumn> columns, @Nullable IndexColumn except) {
        for (IndexColumn column : columns) {
            if (!column.equals(except) && column.key().isEmpty()) {
                return column;
            }
        }
        return null;
    }

    private KeyAttribute attribute(IndexColumn column) {
        Optional<Column> known = attributes.find(name(column));
        String name = known.map(Column::name).orElse(name(column).text());
        AttributeType declared = known.map(found -> found.type().stored()).orElse(null);
        if (column.type().isPresent()) {
            TypeName typeName = column.type().get();
            AttributeType given = KnownAttributeTypes.stored(KnownAttributeTypes.resolve(typeName), typeName);
            if (declared != null && declared != given) {
                throw Refusal.invalid(
                        "the attribute " + name + " is a " + declared.words() + " and the index makes it a "
                                + given.words(),
                        typeName.position());
            }
            return KeyAttributes.of(name, given, typeName.position());
        } else if (declared == null) {
            throw Refusal.invalid(
                    "the type of " + name + " is not declared; write " + name + " STRING, NUMBER or BINARY here",
                    column.position());
        }
        return KeyAttributes.of(name, declared, column.position());
    }

    public IndexProjection projection(Optional<ProjectionClause> clause) {
        if (clause.isEmpty()) {
            return IndexProjection.ALL;
        }
        return switch (clause.get().kind()) {
            case ALL -> IndexProjection.ALL;
            case KEYS -> IndexProjection.KEYS_ONLY;
            case INCLUDE -> include(clause.get());
        };
    }

    private IndexProjection include(ProjectionClause clause) {
        if (clause.included().isEmpty()) {
            throw Refusal.invalid("INCLUDE names at least one attribute", clause.position());
        }
        Set<String> included =
                clause.included().stream().map(this::attributeName).collect(Collectors.toSet());
        return IndexProjection.include(included);
    }

    private String attributeName(Identifier name) {
        return attributes.find(name).map(Column::name).orElse(name.text());
    }

    private static Identifier name(IndexColumn column) {
        if (column.value() instanceof Expression.PathExpression path
                && path.steps().isEmpty()) {
            return path.root();
        }
        throw onlyAttributes(column.value());
    }

    private static QueryException onlyAttributes(Expression expression) {
        return Refusal.invalid(
                "the store keeps this index by attributes alone; expressions and WHERE need a SQL table, and a plain CREATE INDEX of declared columns",
                expression.position());
    }

    public static IndexDefinition requireGlobal(IndexDefinition index, Position position) {
        if (!index.isGlobal()) {
            throw withoutOptions(position);
        }
        return index;
    }

    private static QueryException withoutOptions(Position position) {
        return Refusal.invalid("a local index has no options: it uses the capacity of its table", position);
    }
}
