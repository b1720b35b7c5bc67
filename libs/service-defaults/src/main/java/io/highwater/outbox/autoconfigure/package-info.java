/// Auto-configures the service defaults, which apply as soon as they are on the class path.
@NullMarked
package io.highwater.outbox.autoconfigure;

import org.jspecify.annotations.NullMarked;
