/// The relay's sources and its quarantine, with their actions.
@NullMarked
package io.highwater.console.page.relay;

import org.jspecify.annotations.NullMarked;
