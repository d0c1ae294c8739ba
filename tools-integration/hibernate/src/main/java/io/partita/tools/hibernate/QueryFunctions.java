package io.partita.tools.hibernate;

import org.hibernate.boot.model.FunctionContributions;
import org.hibernate.dialect.function.CommonFunctionFactory;
import org.hibernate.dialect.function.array.ArrayArgumentValidator;
import org.hibernate.dialect.function.array.ArrayConstructorFunction;
import org.hibernate.dialect.function.array.ElementViaArrayArgumentReturnTypeResolver;
import org.hibernate.query.sqm.function.SqmFunctionRegistry;
import org.hibernate.query.sqm.produce.function.ArgumentsValidator;
import org.hibernate.query.sqm.produce.function.FunctionParameterType;
import org.hibernate.query.sqm.produce.function.StandardArgumentsValidators;
import org.hibernate.query.sqm.produce.function.StandardFunctionArgumentTypeResolvers;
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
                .setArgumentsValidator(ofArray(2))
                .setArgumentTypeResolver(StandardFunctionArgumentTypeResolvers.invariant(
                        FunctionParameterType.ANY, FunctionParameterType.INTEGER))
                .register();
        functions
                .namedDescriptorBuilder("array_length")
                .setInvariantType(types.resolve(StandardBasicTypes.INTEGER))
                .setArgumentsValidator(ofArray(1))
                .register();
    }

    private static ArgumentsValidator ofArray(int arguments) {
        return StandardArgumentsValidators.composite(
                StandardArgumentsValidators.exactly(arguments), ArrayArgumentValidator.DEFAULT_INSTANCE);
    }
}
