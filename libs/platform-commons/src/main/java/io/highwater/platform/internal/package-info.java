/// What the platform's Spring Boot programs share, besides the log pattern in `highwater-log.properties`.
@NullMarked
package io.highwater.platform.internal;

import org.jspecify.annotations.NullMarked;
