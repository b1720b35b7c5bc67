/// Dead letters: the records that services could not handle.
@NullMarked
package io.highwater.console.deadletter;

import org.jspecify.annotations.NullMarked;
