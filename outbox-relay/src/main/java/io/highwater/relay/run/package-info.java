/// Assembles one run of a Debezium engine with its producer and its gap detector.
@NullMarked
package io.highwater.relay.run;

import org.jspecify.annotations.NullMarked;
