package io.partita.tools.hibernate;

import java.util.List;
import org.hibernate.boot.model.FunctionContributions;
import org.hibernate.dialect.function.CommonFunctionFactory;
import org.hibernate.dialect.function.array.ArrayConstructorFunction;
import org.hibernate.dialect.function.array.ElementViaArrayArgumentReturnTypeResolver;
import org.hibernate.query.sqm.function.SqmFunctionRegistry;
import org.hibernate.query.sqm.produce.function.ArgumentsValidator;
import org.hibernate.query.sqm.produce.function.FunctionArgumentException;
import org.hibernate.query.sqm.produce.function.FunctionParameterType;
import org.hibernate.query.sqm.produce.function.StandardFunctionArgumentTypeResolvers;
import org.hibernate.sql.ast.tree.SqlAstNode;
import org.hibernate.sql.ast.tree.expression.Expression;
import org.hibernate.type.BasicTypeRegistry;
import org.hibernate.type.StandardBasicTypes;

/** The functions of HQL that Hibernate leaves to each dialect. */
final class QueryFunctions {
    private QueryFunctions() {}

    static void register(FunctionContributions contributions) {
        CommonFunctionFactory common = new CommonFunctionFactory(contributions);
        common.listagg(null);
        common.inverseDistributionOrderedSetAggregates();
        common.windowFunctions();
        common.bitand();
        common.bitor();
        common.bitxor();
        common.bitnot();
        SqmFunctionRegistry functions = contributions.getFunctionRegistry();
        BasicTypeRegistry types = contributions.getTypeConfiguration().getBasicTypeRegistry();
        functions.register("array", new ArrayConstructorFunction(false, false));
        functions
                .patternDescriptorBuilder("array_get", "element_at(?1,?2)")
                .setReturnTypeResolver(ElementViaArrayArgumentReturnTypeResolver.DEFAULT_INSTANCE)
                .setArgumentsValidator(new OfList(2))
                .setArgumentTypeResolver(StandardFunctionArgumentTypeResolvers.invariant(
                        FunctionParameterType.ANY, FunctionParameterType.INTEGER))
                .register();
        functions
                .namedDescriptorBuilder("array_length")
                .setInvariantType(types.resolve(StandardBasicTypes.INTEGER))
                .setArgumentsValidator(new OfList(1))
                .register();
    }

    /** Refuses a serialized array, of which the function would give NULL. */
    private record OfList(int count) implements ArgumentsValidator {
        @Override
        public void validateSqlTypes(List<? extends SqlAstNode> arguments, String function) {
            if (arguments.size() != count) {
                throw new FunctionArgumentException(
                        function + " takes " + count + " arguments, not " + arguments.size());
            } else if (arguments.get(0) instanceof Expression array
                    && array.getExpressionType() != null
                    && array.getColumnReference() != null
                    && array.getExpressionType()
                            .getSingleJdbcMapping()
                            .getJdbcType()
                            .isBinary()) {
                throw new FunctionArgumentException(
                        function + " cannot read a serialized array; map the field with @JdbcTypeCode(SqlTypes.ARRAY)");
            }
        }
    }
}
