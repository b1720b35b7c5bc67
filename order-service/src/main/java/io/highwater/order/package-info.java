/// The order service: takes orders over REST, publishes their events, and executes the commands of sagas.
@NullMarked
package io.highwater.order;

import org.jspecify.annotations.NullMarked;
