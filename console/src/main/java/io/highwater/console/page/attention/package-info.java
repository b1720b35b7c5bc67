/// What waits for an operator, and the actions that end the waiting.
@NullMarked
package io.highwater.console.page.attention;

import org.jspecify.annotations.NullMarked;
