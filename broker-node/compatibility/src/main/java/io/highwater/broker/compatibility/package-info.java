/// Tests that run unmodified third-party clients and tools against the packaged broker in a separate process.
@NullMarked
package io.highwater.broker.compatibility;

import org.jspecify.annotations.NullMarked;
