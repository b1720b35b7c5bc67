/// The settings of the console.
@NullMarked
package io.highwater.console.settings;

import org.jspecify.annotations.NullMarked;
