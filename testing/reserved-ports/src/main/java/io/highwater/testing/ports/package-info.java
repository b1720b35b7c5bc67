/// Port reservation for tests that need a server's port before the server starts.
@NullMarked
package io.highwater.testing.ports;

import org.jspecify.annotations.NullMarked;
