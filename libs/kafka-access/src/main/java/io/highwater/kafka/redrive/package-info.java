/// Finds the dead letters of the services' listeners, and redrives them to their original topics.
@NullMarked
package io.highwater.kafka.redrive;

import org.jspecify.annotations.NullMarked;
