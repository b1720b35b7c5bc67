/// The isolating class loader, and the only types that it shares with the project. Not for use by tests.
@NullMarked
package io.highwater.testkit.internal.bridge;

import org.jspecify.annotations.NullMarked;
