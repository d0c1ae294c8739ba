/**
 * A server in the JVM of a test, for the AWS SDKs and the JDBC driver. This package uses only the JDK and JUnit.
 *
 * <p>Start at {@link io.partita.test.PartitaExtension}.
 */
@NullMarked
package io.partita.test;

import org.jspecify.annotations.NullMarked;
