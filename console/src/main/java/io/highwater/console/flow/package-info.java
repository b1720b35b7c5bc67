/// The way of a message through the platform, what is observed on it, and which link stops it.
@NullMarked
package io.highwater.console.flow;

import org.jspecify.annotations.NullMarked;
