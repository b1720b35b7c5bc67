/// The message templates by event and language: `texts/*.properties`, and the overrides from a configured directory.
@NullMarked
package io.highwater.notification.template;

import org.jspecify.annotations.NullMarked;
