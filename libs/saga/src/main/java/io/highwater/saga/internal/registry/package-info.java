/// The saga definitions of an application, and the message types that they read.
@NullMarked
package io.highwater.saga.internal.registry;

import org.jspecify.annotations.NullMarked;
