/// One run of a Debezium engine, put together with its producer and its guard.
@NullMarked
package io.highwater.relay.run;

import org.jspecify.annotations.NullMarked;
