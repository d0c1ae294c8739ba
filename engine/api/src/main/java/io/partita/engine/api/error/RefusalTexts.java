package io.partita.engine.api.error;

/** DynamoDB's words for mistakes that several readers find: those of expressions, of PartiQL and of SQL, and the stores. */
public final class RefusalTexts {
    public static final String ITEM_TWICE = "Transaction request cannot include multiple operations on one item";

    /** Begins the refusal of a guard or link to a user who may use only some rows of its table. */
    public static final String FORBIDDEN_ROW = "The value belongs to a row that the user may not use";

    public static final String CONSISTENT_GLOBAL_INDEX =
            "Strongly consistent read is not supported on Global Secondary Indexes";

    public static final String NO_RANGE_CHECKS =
            "TransactWriteItems checks no ranges; only a commit on Partita's engine does";

    public static final String SNAPSHOT_IN_TRANSACT_GET =
            "TransactGetItems reads the current state, and cannot use a snapshot";

    public static final String TOO_DEEP =
            "Nesting Levels have exceeded supported limits: Attributes in the item have nested levels beyond supported limit";
    public static final String NO_REGIONS =
            "An embedded database has no regions; start a server or a cluster with --region and --peer-region";

    /** A user has written a sequence or lock of a table that she may not change. */
    public static final String ITEM_OF_OTHER_TABLE =
            "The sequence or lock belongs to a table that the user may not write";

    private RefusalTexts() {}

    public static String keyUpdated(String attribute) {
        return "One or more parameter values were invalid: Cannot update attribute " + attribute
                + ". This attribute is part of the key";
    }

    public static String keyMissing(String attribute) {
        return "One or more parameter values were invalid: Missing the key " + attribute + " in the item";
    }

    public static String keyType(String attribute) {
        return "Key attribute's data type should match its data type in table's schema: Key " + attribute;
    }

    public static String pathRequired(String operator) {
        return "Operator or function requires a document path; operator or function: " + operator;
    }

    public static String operandType(String operator, String type) {
        return "Incorrect operand type for operator or function; operator or function: " + operator + ", operand type: "
                + type;
    }

    public static String operandCount(String operator, int count) {
        return "Incorrect number of operands for operator or function; operator or function: " + operator
                + ", number of operands: " + count;
    }

    public static String tooManyCandidates(int count) {
        return "The IN operator is provided with too many operands; number of operands: " + count;
    }

    public static String returningOfDelete(String image) {
        return "Invalid returning clause: RETURNING " + image
                + " *. Only RETURNING ALL OLD * is allowed in DELETE statements.";
    }

    public static String twoArguments(String function) {
        return function + " must have exactly two arguments";
    }

    public static String firstArgumentIsAssigned(String function) {
        return "The first argument to " + function + " must equal the assignment value";
    }

    public static String secondArgumentIsSet(String function) {
        return "The second argument to " + function + " must be a value with type SET";
    }

    /** Begins the refusal of a transaction that no wait would make fit into the capacity of its table. */
    public static final String BEYOND_CAPACITY = "The transaction needs more write units than the table has at hand";
}
