package io.partita.planner.values.function;

import java.util.List;

/** The listing of the functions of more than one row: aggregates, and those that need a window. */
final class GroupFunctions {
    static final List<ListedFunction> ALL = List.of(
            aggregate("ANY_VALUE(value T) T", "the value of some row"),
            aggregate("ARRAY_AGG(value ANY [ORDER BY ...]) LIST", "all values, NULL among them"),
            aggregate("AVG(number NUMBER) NUMBER", "the mean of the numbers"),
            aggregate("BOOL_AND(condition BOOLEAN) BOOLEAN", "whether all are true"),
            aggregate("BOOL_OR(condition BOOLEAN) BOOLEAN", "whether one is true"),
            aggregate("CORR(y NUMBER, x NUMBER) NUMBER", "the correlation coefficient of the pairs"),
            aggregate("COUNT(* | value ANY) BIGINT", "how many rows there are, or how many values that are not NULL"),
            aggregate("COVAR_POP(y NUMBER, x NUMBER) NUMBER", "the covariance of a population"),
            aggregate("COVAR_SAMP(y NUMBER, x NUMBER) NUMBER", "the covariance of a sample"),
            aggregate("BIT_AND(number NUMBER) NUMBER", "the bits that all have"),
            aggregate("BIT_OR(number NUMBER) NUMBER", "the bits that any has"),
            aggregate("BIT_XOR(number NUMBER) NUMBER", "the bits that an odd number of them has"),
            aggregate("EVERY(condition BOOLEAN) BOOLEAN", "whether all are true"),
            aggregate("GROUPING(key ANY, ...) BIGINT", "a bit for each key, set where the grouping set leaves it out"),
            aggregate("JSON_AGG(value ANY [ORDER BY ...]) LIST", "as ARRAY_AGG"),
            aggregate("JSONB_AGG(value ANY [ORDER BY ...]) JSON", "a JSON array of all values"),
            aggregate("JSONB_OBJECT_AGG(key ANY, value ANY) JSON", "a JSON object of all keys and values"),
            aggregate("JSON_OBJECT_AGG(key ANY, value ANY) JSON", "as JSONB_OBJECT_AGG"),
            aggregate(
                    "LISTAGG(text STRING|NUMBER [, separator STRING]) STRING",
                    "the concatenation of the texts, by WITHIN GROUP (ORDER BY ...)"),
            aggregate("MAX(value T) T", "the greatest value"),
            aggregate("MEDIAN(number NUMBER) NUMBER", "as PERCENTILE_CONT(0.5)"),
            aggregate("MIN(value T) T", "the least value"),
            aggregate("MODE(value T) T", "the most frequent value, also MODE() WITHIN GROUP (ORDER BY value)"),
            aggregate(
                    "PERCENTILE_CONT(fraction NUMBER) NUMBER",
                    "the number at this part of all, or between two, by WITHIN GROUP (ORDER BY number)"),
            aggregate(
                    "PERCENTILE_DISC(fraction NUMBER) ANY",
                    "the value at this part of all, by WITHIN GROUP (ORDER BY value)"),
            aggregate("REGR_INTERCEPT(y NUMBER, x NUMBER) NUMBER", "the y at x = 0 of the line of least squares"),
            aggregate("REGR_R2(y NUMBER, x NUMBER) NUMBER", "the square of the correlation coefficient"),
            aggregate("REGR_SLOPE(y NUMBER, x NUMBER) NUMBER", "the slope of the line of least squares"),
            aggregate("STDDEV(number NUMBER) NUMBER", "the standard deviation of a sample"),
            aggregate("STDDEV_POP(number NUMBER) NUMBER", "the standard deviation of a population"),
            aggregate("STDDEV_SAMP(number NUMBER) NUMBER", "the standard deviation of a sample"),
            aggregate("STRING_AGG(text STRING|NUMBER [, separator STRING]) STRING", "as LISTAGG"),
            aggregate("SUM(number NUMBER) NUMBER", "the sum of the numbers"),
            aggregate("VARIANCE(number NUMBER) NUMBER", "the variance of a sample"),
            aggregate("VAR_POP(number NUMBER) NUMBER", "the variance of a population"),
            aggregate("VAR_SAMP(number NUMBER) NUMBER", "the variance of a sample"),
            window("CUME_DIST() NUMBER", "the fraction of rows that precede or equal the current one"),
            window("DENSE_RANK() BIGINT", "the rank without gaps, from 1"),
            window("FIRST_VALUE(value T) T", "the value of the first row of the frame"),
            window(
                    "LAG(value T [, rows NUMBER [, otherwise T]]) T",
                    "the value that many rows before the current one (default 1)"),
            window("LAST_VALUE(value T) T", "the value of the last row of the frame"),
            window(
                    "LEAD(value T [, rows NUMBER [, otherwise T]]) T",
                    "the value that many rows after the current one (default 1)"),
            window("NTH_VALUE(value T, row NUMBER) T", "the value of a row of the frame, counted from 1"),
            window("NTILE(buckets NUMBER) BIGINT", "the number of the row's bucket of so many of equal size"),
            window("PERCENT_RANK() NUMBER", "the relative rank, from 0 to 1"),
            window("RANK() BIGINT", "the rank from 1; peers share one, and leave a gap"),
            window("ROW_NUMBER() BIGINT", "the number of the row from 1"));

    private GroupFunctions() {}

    private static ListedFunction aggregate(String signature, String description) {
        return listed(signature, "aggregate", description);
    }

    private static ListedFunction window(String signature, String description) {
        return listed(signature, "window", description);
    }

    private static ListedFunction listed(String signature, String theme, String description) {
        return ListedFunction.of(signature.substring(0, signature.indexOf('(')), signature, theme, description);
    }
}
