package io.partita.planner.binder.definition.index;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.table.VectorIndex;
import io.partita.engine.api.validation.VectorValidation;
import io.partita.parser.syntax.Alteration;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Statement;
import io.partita.parser.syntax.Statement.IndexDeclaration;
import io.partita.planner.binder.definition.sketch.Refusal;
import io.partita.planner.binder.definition.sketch.TableSketch;
import io.partita.planner.catalog.table.TableKeys;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.type.DeclaredType;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.TypeNames;
import io.partita.planner.values.type.VectorOperator;
import io.partita.planner.values.type.VectorValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Adds, drops and renames the vector indexes of a sketch, which pgvector spells {@code USING hnsw (column vector_l2_ops)}. */
public record VectorIndexAlterations(TableSketch sketch) {

    /** The options of pgvector, with the values that Partita's graphs have. */
    private static final Map<String, Integer> FIXED = Map.of("m", 16, "ef_construction", 64);

    private static final String DIMENSIONS = "dimensions";

    public static boolean takes(IndexDeclaration index) {
        return index.method().filter(Statement.IndexMethod::isOfVectors).isPresent();
    }

    /** The first column is the vector. The others are its filters, and perhaps its partition key. */
    public void add(IndexDeclaration index, boolean isUnique) {
        checkShape(index, isUnique);
        Statement.IndexColumn vector = index.columns().get(0);
        KeyAttribute partitionKey = null;
        List<KeyAttribute> filters = new ArrayList<>();
        for (Statement.IndexColumn column :
                index.columns().subList(1, index.columns().size())) {
            if (column.key().isEmpty()) {
                filters.add(filter(column));
            } else if (partitionKey == null && column.key().get() == Statement.KeyRole.PARTITION_KEY) {
                partitionKey = filter(column);
            } else {
                throw Refusal.invalid(
                        "a vector index has one PARTITION KEY at most, and no other key", column.position());
            }
        }
        index.options().forEach(option -> checkOption(option, index));
        VectorIndex added = new VectorIndex(
                index.name()
                        .map(this::free)
                        .orElseGet(() -> TableKeys.indexName(sketch.madeNames().ofIndex(index))),
                attribute(vector),
                dimensions(vector, index),
                operator(vector).distance(),
                partitionKey,
                filters,
                index.projection().map(this::projection).orElse(IndexProjection.KEYS_ONLY));
        if (sketch.vectorIndexes.size() >= VectorValidation.MAX_INDEXES) {
            throw new QueryException(
                    QueryErrorCode.LIMIT_EXCEEDED,
                    "a table has at most " + VectorValidation.MAX_INDEXES + " vector indexes; drop one",
                    index.position());
        } else if (filters.size() > VectorValidation.MAX_FILTERS
                || Set.copyOf(added.attributes()).size() < added.attributes().size()) {
            throw Refusal.invalid(
                    "a vector index has at most " + VectorValidation.MAX_FILTERS
                            + " filters, and names each column once",
                    index.position());
        }
        sketch.vectorIndexes.add(added);
    }

    private static void checkShape(IndexDeclaration index, boolean isUnique) {
        if (index.where().isPresent()) {
            throw Refusal.invalid(
                    "a vector index has no WHERE; list the columns of its filters after the vector",
                    index.where().get().position());
        } else if (isUnique
                || index.nullsAreEqual()
                || index.kind() == Statement.IndexKind.LOCAL
                || index.columns().get(0).key().isPresent()
                || index.columns().stream().anyMatch(column -> column.order().isPresent())) {
            throw Refusal.invalid(
                    "a vector index is neither unique nor local, begins with its vector, and has no direction",
                    index.position());
        }
    }

    private IndexProjection projection(Statement.ProjectionClause clause) {
        if (clause.kind() == Statement.ProjectionKind.ALL && !clause.included().isEmpty()) {
            throw Refusal.invalid(
                    "a vector index has no INCLUDE; list the columns of its filters after the vector",
                    clause.position());
        }
        return switch (clause.kind()) {
            case ALL -> IndexProjection.ALL;
            case KEYS -> IndexProjection.KEYS_ONLY;
            case INCLUDE ->
                IndexProjection.include(
                        clause.included().stream().map(this::attribute).collect(Collectors.toSet()));
        };
    }

    private static Identifier nameOf(Statement.IndexColumn column) {
        if (column.value() instanceof Expression.PathExpression path
                && path.steps().isEmpty()) {
            return path.root();
        }
        throw Refusal.invalid("a vector index takes columns, and no expressions", column.position());
    }

    /** A document table need not declare the attributes of its indexes. */
    private Optional<TableSketch.Slot> declared(Identifier name) {
        return sketch.isSqlTable() ? Optional.of(sketch.existing(name)) : sketch.find(name);
    }

    private String attribute(Identifier name) {
        return declared(name).map(TableSketch.Slot::name).orElse(name.text());
    }

    private String attribute(Statement.IndexColumn column) {
        return attribute(nameOf(column));
    }

    private int dimensions(Statement.IndexColumn column, IndexDeclaration index) {
        Optional<ColumnDefinition> declared = declared(nameOf(column)).map(slot -> slot.definition);
        int ofType =
                declared.map(DeclaredType::of).map(VectorValues::dimensionsOf).orElse(-1);
        String stated = index.options().stream()
                .filter(option -> option.name().text().equalsIgnoreCase(DIMENSIONS))
                .map(VectorIndexAlterations::text)
                .findFirst()
                .orElse(String.valueOf(ofType));
        int dimensions = stated.matches("\\d{1,5}") ? Integer.parseInt(stated) : 0;
        if (declared.filter(each -> each.type() != AttributeType.L && each.type() != AttributeType.NULL)
                        .isPresent()
                || dimensions < 1
                || dimensions > VectorValidation.MAX_DIMENSIONS
                || (ofType > 0 && ofType != dimensions)) {
            throw Refusal.invalid(
                    "a vector index needs a column of the type VECTOR(n), or a list and WITH (dimensions = n), with n up to "
                            + VectorValidation.MAX_DIMENSIONS
                            + declared.map(each -> "; " + each.name() + " is "
                                            + DeclaredType.of(each).shown())
                                    .orElse(""),
                    column.position());
        }
        return dimensions;
    }

    private static VectorOperator operator(Statement.IndexColumn column) {
        String written = column.type()
                .map(type -> type.name().replace("\"", "").replaceFirst("^.*\\.", ""))
                .orElse("");
        return Stream.of(VectorOperator.values())
                .filter(each -> each.operatorClass().equalsIgnoreCase(written))
                .findFirst()
                .orElseThrow(() -> Refusal.invalid(
                        "a vector index needs one of three distances after the column: vector_l2_ops for <->, vector_cosine_ops for <=>, or vector_ip_ops for <#>",
                        column.position()));
    }

    private KeyAttribute filter(Statement.IndexColumn column) {
        AttributeType declared = declared(nameOf(column))
                .map(slot -> slot.definition.type())
                .filter(type -> type != AttributeType.NULL)
                .orElse(null);
        AttributeType type = column.type().isEmpty()
                ? declared
                : column.type()
                        .map(name -> TypeNames.find(name.name()))
                        .map(SqlType::stored)
                        .orElse(null);
        if ((type != AttributeType.S && type != AttributeType.N && type != AttributeType.B)
                || (declared != null && declared != type)) {
            throw Refusal.invalid(
                    "a vector index filters by text, numbers and binaries, and "
                            + (declared == null
                                    ? "needs the type of " + attribute(column) + ", as in " + attribute(column)
                                            + " STRING"
                                    : attribute(column) + " holds a " + declared.words()),
                    column.position());
        }
        return new KeyAttribute(attribute(column), type);
    }

    private void checkOption(Statement.Option option, IndexDeclaration index) {
        String name = option.name().text().toLowerCase(Locale.ROOT);
        Integer fixed = FIXED.get(name);
        if (name.equals("lists") && index.method().equals(Optional.of(Statement.IndexMethod.IVFFLAT))) {
            sketch.binding.warnWithoutEffect("the option lists", "every vector index is a graph, as with USING hnsw");
        } else if (fixed == null && !name.equals(DIMENSIONS)) {
            throw Refusal.invalid("a vector index has no option " + name + "; leave it out", option.position());
        } else if (fixed != null && !text(option).equals(fixed.toString())) {
            throw Refusal.invalid(
                    "the option " + name + " is always " + fixed
                            + " here; leave it out, and raise hnsw.ef_search for better results",
                    option.position());
        }
    }

    private static String text(Statement.Option option) {
        return option.value() instanceof Expression.NumberLiteral number
                ? number.value().toString()
                : option.value() instanceof Expression.StringLiteral text ? text.value() : "";
    }

    private String free(Identifier name) {
        return new IdleIndexes(sketch).free(stored(name));
    }

    /** As for any index, the store has a name with only the characters that it takes. */
    private static Identifier stored(Identifier name) {
        return new Identifier(TableKeys.indexName(name.text()), name.quoted(), name.position());
    }

    public @Nullable VectorIndex find(Identifier name) {
        String found = sketch.names()
                .find(
                        stored(name),
                        sketch.vectorIndexes.stream().map(VectorIndex::name).toList());
        return sketch.vectorIndexes.stream()
                .filter(index -> index.name().equals(found))
                .findFirst()
                .orElse(null);
    }

    /** Takes a change if it drops or renames such an index. */
    public boolean change(Alteration alteration) {
        if (alteration instanceof Alteration.RenameConstraint rename && find(rename.constraint()) != null) {
            VectorIndex former = find(rename.constraint());
            sketch.vectorIndexes.set(sketch.vectorIndexes.indexOf(former), former.withName(free(rename.name())));
            return true;
        }
        return alteration instanceof Alteration.DropTableIndex drop && sketch.vectorIndexes.remove(find(drop.index()));
    }

    /** Refuses a new type of a column that an index would refuse for its rows. */
    public void checkTypes(Position position) {
        for (VectorIndex index : sketch.vectorIndexes) {
            for (TableSketch.Slot column : sketch.columns) {
                int dimensions = VectorValues.dimensionsOf(DeclaredType.of(column.definition));
                boolean isUnfit = column.name().equals(index.attribute())
                        ? column.definition.type() != AttributeType.L
                                || (dimensions > 0 && dimensions != index.dimensions())
                        : index.searchSchema().stream()
                                .anyMatch(each ->
                                        each.name().equals(column.name()) && each.type() != column.definition.type());
                if (isUnfit && column.definition.type() != AttributeType.NULL) {
                    throw new QueryException(
                            QueryErrorCode.DEPENDENT_OBJECTS,
                            "the type of " + column.name() + " does not fit " + index.words()
                                    + "; drop the index first, and create it again afterwards",
                            position);
                }
            }
        }
    }
}
