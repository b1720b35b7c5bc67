/// Tests the service against failing providers, emulated by local servers that follow the real APIs' documentation.
@NullMarked
package io.highwater.notification.faults;

import org.jspecify.annotations.NullMarked;
