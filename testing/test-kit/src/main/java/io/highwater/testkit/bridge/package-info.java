/// The isolating class loader, and the only types that both of its sides see. Not for use by tests.
@NullMarked
package io.highwater.testkit.bridge;

import org.jspecify.annotations.NullMarked;
