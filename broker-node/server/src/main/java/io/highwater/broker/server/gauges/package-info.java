/// Gauges that are read from the running node on each metrics scrape.
@NullMarked
package io.highwater.broker.server.gauges;

import org.jspecify.annotations.NullMarked;
