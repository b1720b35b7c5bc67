/// Figures that are read from the running node when the metrics are asked for.
@NullMarked
package io.highwater.broker.server.gauges;

import org.jspecify.annotations.NullMarked;
