/// Lists the dead letters of the services' listeners, and republishes them to their original topics.
@NullMarked
package io.highwater.runner.redrive;

import org.jspecify.annotations.NullMarked;
