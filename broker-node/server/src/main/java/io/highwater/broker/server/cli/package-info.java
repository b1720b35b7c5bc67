/// The command line of `broker-server.jar`.
@NullMarked
package io.highwater.broker.server.cli;

import org.jspecify.annotations.NullMarked;
