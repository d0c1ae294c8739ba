/**
 * Object stores of S3 and of compatible services, over the AWS SDK. The driver's jars do not contain this module.
 *
 * <p>Start at {@link io.partita.engine.s3.S3Provider}.
 */
@NullMarked
package io.partita.engine.s3;

import org.jspecify.annotations.NullMarked;
