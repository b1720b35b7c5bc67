/// What the library's Actuator endpoints share.
@NullMarked
package io.highwater.outbox.internal.endpoint;

import org.jspecify.annotations.NullMarked;
