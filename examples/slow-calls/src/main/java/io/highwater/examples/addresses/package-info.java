/// A listener whose handler waits for an HTTP service.
@NullMarked
package io.highwater.examples.addresses;

import org.jspecify.annotations.NullMarked;
