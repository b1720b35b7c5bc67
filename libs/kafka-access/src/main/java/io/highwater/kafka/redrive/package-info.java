/// Dead letters of the services' listeners: found, and written back to where they came from.
@NullMarked
package io.highwater.kafka.redrive;

import org.jspecify.annotations.NullMarked;
