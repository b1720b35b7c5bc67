/// Observes the path of messages through the platform, and diagnoses which link stalls them.
@NullMarked
package io.highwater.console.flow;

import org.jspecify.annotations.NullMarked;
