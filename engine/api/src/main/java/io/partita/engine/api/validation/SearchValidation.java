package io.partita.engine.api.validation;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Operand;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.request.SearchRequest;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.VectorIndex;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Whether a search fits its index, in the order and words of the service. Every refusal is a {@link StoreException} with the code VALIDATION. */
public final class SearchValidation {

    private static final String EXPRESSION = "SearchConditionExpression";

    private final VectorIndex index;
    private final List<Term> terms = new ArrayList<>();

    /**
     * A test of one attribute.
     *
     * @param isRequired whether it stands outside of OR and NOT
     */
    private record Term(
            String attribute, List<AttributeValue> values, boolean isEquality, boolean isRange, boolean isRequired) {}

    private SearchValidation(VectorIndex index) {
        this.index = index;
    }

    /**
     * What a valid request searches.
     *
     * @param partition the value that its condition gives the partition key of the index, or null if the index has none
     */
    public record Target(VectorIndex index, @Nullable AttributeValue partition) {}

    public static Target check(TableDefinition table, SearchRequest request) {
        if (request.limit() < 1 || request.limit() > SearchRequest.MAX_RESULTS) {
            throw StoreException.validation("Provided TopK value '" + request.limit()
                    + "' is out of valid range; it is from 1 to " + SearchRequest.MAX_RESULTS);
        } else if (request.candidates() < 0 || request.candidates() > SearchRequest.MAX_CANDIDATES) {
            throw StoreException.validation("A search has at most " + SearchRequest.MAX_CANDIDATES + " candidates, not "
                    + request.candidates());
        }
        VectorIndex index = table.vectorIndex(request.index())
                .orElseThrow(() -> StoreException.validation(
                        table.index(request.index()).isPresent()
                                ? "SearchVectors operation not supported on this index type: " + request.index()
                                : "The table does not have the specified index: " + request.index()));
        if (request.vector().length != index.dimensions()) {
            throw StoreException.validation("Input search vector dimension " + request.vector().length
                    + " does not match vector index dimension " + index.dimensions());
        }
        for (float each : request.vector()) {
            if (!Float.isFinite(each)) {
                throw invalidVector();
            }
        }
        request.projection().checkDistinct();
        return new Target(index, check(index, request.condition()));
    }

    public static StoreException invalidVector() {
        return StoreException.validation(
                "Search vector contains invalid values; each is a number within the range of a 32-bit float");
    }

    /** Refuses a Query or Scan of a vector index. */
    public static void checkIsNoVectorIndex(TableDefinition table, @Nullable String index, String operation) {
        if (index != null && table.vectorIndex(index).isPresent()) {
            throw StoreException.validation(
                    operation + " operation not supported on this index type; use SearchVectors for " + index);
        }
    }

    /** Returns the value that the condition gives the partition key of the index, or null if the index has none. */
    public static @Nullable AttributeValue check(VectorIndex index, @Nullable Condition condition) {
        if (condition == null) {
            if (index.partitionKey() != null) {
                throw refusal("must be provided when SearchSchema has a HASH key");
            }
            return null;
        }
        SearchValidation validation = new SearchValidation(index);
        validation.collect(condition, true);
        AttributeValue partition = index.partitionKey() == null
                ? null
                : validation.partition(index.partitionKey().name());
        validation.terms.forEach(validation::check);
        return partition;
    }

    private void collect(Condition condition, boolean isRequired) {
        if (condition instanceof Condition.And and) {
            and.conditions().forEach(each -> collect(each, isRequired));
        } else if (condition instanceof Condition.Or or) {
            or.conditions().forEach(each -> collect(each, false));
        } else if (condition instanceof Condition.Not not) {
            collect(not.condition(), false);
        } else if (condition instanceof Condition.Comparison test) {
            boolean isEquality = test.comparator() == Condition.Comparator.EQUAL;
            boolean isTurned = test.left() instanceof Operand.Constant;
            terms.add(new Term(
                    attribute(isTurned ? test.right() : test.left()),
                    values(List.of(isTurned ? test.left() : test.right())),
                    isEquality,
                    !isEquality && test.comparator() != Condition.Comparator.NOT_EQUAL,
                    isRequired));
        } else if (condition instanceof Condition.Between test) {
            terms.add(new Term(
                    attribute(test.operand()), values(List.of(test.low(), test.high())), false, true, isRequired));
        } else if (condition instanceof Condition.In test) {
            terms.add(new Term(attribute(test.operand()), values(test.candidates()), false, false, isRequired));
        } else if (condition instanceof Condition.Exists test) {
            terms.add(new Term(attribute(test.path()), List.of(), false, false, isRequired));
        } else if (condition instanceof Condition.NotExists test) {
            terms.add(new Term(attribute(test.path()), List.of(), false, false, isRequired));
        } else {
            throw function(
                    condition instanceof Condition.HasType
                            ? "attribute_type"
                            : condition instanceof Condition.BeginsWith ? "begins_with" : "contains");
        }
    }

    private static String attribute(Operand operand) {
        if (!(operand instanceof Path path)) {
            throw misplaced(operand);
        } else if (!path.isTopLevel()) {
            throw invalid(EXPRESSION + " cannot have conditions on nested attributes");
        }
        return path.attribute();
    }

    private static List<AttributeValue> values(List<Operand> operands) {
        List<AttributeValue> values = new ArrayList<>();
        for (Operand operand : operands) {
            if (!(operand instanceof Operand.Constant constant)) {
                throw misplaced(operand);
            }
            values.add(constant.value());
        }
        return values;
    }

    private AttributeValue partition(String attribute) {
        List<Term> own = terms.stream()
                .filter(term -> term.attribute().equals(attribute))
                .toList();
        if (own.isEmpty()) {
            throw refusal("must have all HASH attributes in configured SearchSchema");
        } else if (own.stream().anyMatch(term -> !term.isEquality() || !term.isRequired())) {
            throw refusal("must use = on the HASH attribute, not inside OR or NOT; HASH attribute: " + attribute);
        } else if (own.size() > 1) {
            throw refusal("must contain only one condition on the HASH attribute");
        }
        return own.get(0).values().get(0);
    }

    private void check(Term term) {
        AttributeType type = index.searchSchema().stream()
                .filter(attribute -> attribute.name().equals(term.attribute()))
                .map(KeyAttribute::type)
                .findFirst()
                .orElseThrow(
                        () -> refusal("must not contain any attributes that is not in SearchSchema. Invalid attribute: "
                                + term.attribute()));
        if (term.isRange() && type != AttributeType.N) {
            throw refusal("allows this operator only on Number (N) attributes. Invalid attribute: " + term.attribute());
        }
        for (AttributeValue value : term.values()) {
            if (value.type() != type) {
                throw StoreException.validation("Type of '" + term.attribute() + "' attribute in " + EXPRESSION + " ("
                        + value.type() + ") does not match type in search schema (" + type + ")");
            }
        }
    }

    private static StoreException misplaced(Operand operand) {
        return operand instanceof Operand.Size
                ? function("size")
                : invalid("Each condition compares one attribute with values");
    }

    private static StoreException function(String name) {
        return invalid("The function is not allowed in a search condition; function: " + name);
    }

    private static StoreException invalid(String cause) {
        return StoreException.validation("Invalid " + EXPRESSION + ": " + cause);
    }

    private static StoreException refusal(String rule) {
        return StoreException.validation(EXPRESSION + " " + rule);
    }
}
