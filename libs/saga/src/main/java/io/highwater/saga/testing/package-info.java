/// Tests a definition without Spring, a broker or a database, and with any test framework. Start with [SagaTester].
@NullMarked
package io.highwater.saga.testing;

import org.jspecify.annotations.NullMarked;
