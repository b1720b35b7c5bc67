/// The broker's entry points: [Broker] to embed it, [Main] to run it standalone.
@NullMarked
package io.highwater.broker.server;

import org.jspecify.annotations.NullMarked;
