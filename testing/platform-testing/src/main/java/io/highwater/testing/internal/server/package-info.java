/// Container and embedded implementations of the test servers. [Source] chooses between them, and [Engine] checks
/// Docker.
@NullMarked
package io.highwater.testing.internal.server;

import org.jspecify.annotations.NullMarked;
