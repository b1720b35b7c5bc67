/// Serializes saga data as JSON without loss, and checks its compatibility when it is read.
@NullMarked
package io.highwater.saga.internal.data;

import org.jspecify.annotations.NullMarked;
