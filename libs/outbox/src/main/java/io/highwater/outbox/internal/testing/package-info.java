/// Adapts the outbox to an application's Spring tests.
@NullMarked
package io.highwater.outbox.internal.testing;

import org.jspecify.annotations.NullMarked;
