/// The order service: accepts orders over REST, publishes their events, and executes saga commands.
@NullMarked
package io.highwater.order;

import org.jspecify.annotations.NullMarked;
