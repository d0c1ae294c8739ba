package io.partita.planner.optimizer.estimate;

import io.partita.planner.values.expression.Scalar;
import java.util.BitSet;
import java.util.Set;

/**
 * A count in a sample on which a plan rests, and which depends on the values of an execution.
 *
 * @param among the rows that meet the other conditions; nobody changes it
 * @param searched conditions that {@link SampledRows#search} can answer
 */
public record SampleQuestion(String table, BitSet among, Set<Scalar> searched) {}
