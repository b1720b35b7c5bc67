/// Ports that a test names before its server listens on them.
@NullMarked
package io.highwater.testing.ports;

import org.jspecify.annotations.NullMarked;
