/// Records: found by offset or time, and decoded for people.
@NullMarked
package io.highwater.console.kafka.record;

import org.jspecify.annotations.NullMarked;
