/// Reads records by offset or timestamp, and decodes them for display.
@NullMarked
package io.highwater.console.kafka.record;

import org.jspecify.annotations.NullMarked;
