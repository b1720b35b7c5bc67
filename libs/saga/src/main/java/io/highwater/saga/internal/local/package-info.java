/// Runs local steps, with their threads and timeouts.
@NullMarked
package io.highwater.saga.internal.local;

import org.jspecify.annotations.NullMarked;
