/// Reads JSON back without loss, and detects the values that do not survive a round trip.
@NullMarked
package io.highwater.outbox.internal.json;

import org.jspecify.annotations.NullMarked;
