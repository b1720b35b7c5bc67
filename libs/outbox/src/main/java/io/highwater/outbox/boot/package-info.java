/// Auto-configures the outbox. It adds only beans of its own types, and changes no setting of the application.
@NullMarked
package io.highwater.outbox.boot;

import org.jspecify.annotations.NullMarked;
