/// Reads JSON back as it was given, and finds the values for which that fails.
@NullMarked
package io.highwater.outbox.internal.json;

import org.jspecify.annotations.NullMarked;
