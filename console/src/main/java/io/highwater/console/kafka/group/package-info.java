/// Groups of every type, their members and their lag.
@NullMarked
package io.highwater.console.kafka.group;

import org.jspecify.annotations.NullMarked;
