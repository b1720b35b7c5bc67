/// The relay's actuator endpoints and health indicators.
@NullMarked
package io.highwater.relay.operations;

import org.jspecify.annotations.NullMarked;
