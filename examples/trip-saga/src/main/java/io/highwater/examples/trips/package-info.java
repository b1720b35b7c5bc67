/// A travel agency that books trips with a saga. Start with [TripSagas].
@NullMarked
package io.highwater.examples.trips;

import org.jspecify.annotations.NullMarked;
