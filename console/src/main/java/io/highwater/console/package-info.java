/// Web pages over orders, sagas, notifications and the cluster. The console has no data of its own.
@NullMarked
package io.highwater.console;

import org.jspecify.annotations.NullMarked;
