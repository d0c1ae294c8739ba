package io.partita.tools.hibernate;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.hibernate.boot.model.FunctionContributions;
import org.hibernate.dialect.Dialect;
import org.hibernate.dialect.function.CommonFunctionFactory;
import org.hibernate.dialect.function.TimestampaddFunction;
import org.hibernate.dialect.function.array.ArrayConstructorFunction;
import org.hibernate.dialect.function.array.ElementViaArrayArgumentReturnTypeResolver;
import org.hibernate.metamodel.mapping.JdbcMappingContainer;
import org.hibernate.query.ReturnableType;
import org.hibernate.query.sqm.TemporalUnit;
import org.hibernate.query.sqm.function.SqmFunctionRegistry;
import org.hibernate.query.sqm.produce.function.FunctionParameterType;
import org.hibernate.query.sqm.produce.function.StandardFunctionArgumentTypeResolvers;
import org.hibernate.sql.ast.SqlAstTranslator;
import org.hibernate.sql.ast.spi.SqlAppender;
import org.hibernate.sql.ast.tree.SqlAstNode;
import org.hibernate.sql.ast.tree.expression.DurationUnit;
import org.hibernate.sql.ast.tree.expression.Expression;
import org.hibernate.type.BasicTypeRegistry;
import org.hibernate.type.StandardBasicTypes;
import org.hibernate.type.spi.TypeConfiguration;

/** The functions of HQL that Hibernate leaves to each dialect. */
final class QueryFunctions {
    private QueryFunctions() {}

    static void register(FunctionContributions contributions, Dialect dialect) {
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
        functions.register("timestampadd", new TimeAddition(dialect, contributions.getTypeConfiguration()));
        functions.register("array", new ArrayConstructorFunction(false, false));
        functions
                .patternDescriptorBuilder("array_get", "element_at(?1,?2)")
                .setReturnTypeResolver(ElementViaArrayArgumentReturnTypeResolver.DEFAULT_INSTANCE)
                .setExactArgumentCount(2)
                .setArgumentTypeResolver(StandardFunctionArgumentTypeResolvers.invariant(
                        FunctionParameterType.ANY, FunctionParameterType.INTEGER))
                .register();
        functions
                .namedDescriptorBuilder("array_length")
                .setInvariantType(types.resolve(StandardBasicTypes.INTEGER))
                .setExactArgumentCount(1)
                .register();
    }

    /** Hibernate 6.6 stores a duration as nanoseconds, but asks to add that many seconds. */
    private static final class TimeAddition extends TimestampaddFunction {
        TimeAddition(Dialect dialect, TypeConfiguration types) {
            super(dialect, types);
        }

        @Override
        public void render(
                SqlAppender sql,
                List<? extends SqlAstNode> arguments,
                ReturnableType<?> result,
                SqlAstTranslator<?> translator) {
            List<SqlAstNode> corrected = new ArrayList<>(arguments);
            DurationUnit unit = (DurationUnit) arguments.get(0);
            JdbcMappingContainer count = ((Expression) arguments.get(1)).getExpressionType();
            if (unit.getUnit() == TemporalUnit.SECOND
                    && count != null
                    && count.getSingleJdbcMapping().getJdbcJavaType().getJavaTypeClass() == Duration.class) {
                corrected.set(0, new DurationUnit(TemporalUnit.NANOSECOND, unit.getExpressionType()));
            }
            super.render(sql, corrected, result, translator);
        }
    }
}
