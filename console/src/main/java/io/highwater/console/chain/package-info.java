/// Finds the chain of messages that one request caused.
@NullMarked
package io.highwater.console.chain;

import org.jspecify.annotations.NullMarked;
