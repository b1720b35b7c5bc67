/// Applies the defaults of a service: having them on the class path is enough.
@NullMarked
package io.highwater.outbox.autoconfigure;

import org.jspecify.annotations.NullMarked;
