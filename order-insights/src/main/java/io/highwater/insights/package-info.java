/// Computes live statistics from the order events. Package dependencies run in the order web, query, projection,
/// topology, model.
@NullMarked
package io.highwater.insights;

import org.jspecify.annotations.NullMarked;
