/// Calls the Actuator endpoints of a service.
@NullMarked
package io.highwater.runner.actuator;

import org.jspecify.annotations.NullMarked;
