/// Bean conditions for the jar's two modes, which `highwater.notification.mode` selects.
@NullMarked
package io.highwater.notification.mode;

import org.jspecify.annotations.NullMarked;
