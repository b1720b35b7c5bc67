/// Converts change events to outbox rows, and rows to Kafka records. Row contents are treated as untrusted.
@NullMarked
package io.highwater.router.internal;

import org.jspecify.annotations.NullMarked;
