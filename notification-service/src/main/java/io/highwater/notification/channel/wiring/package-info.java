/// Chooses each channel's provider: the real one where its credentials are given, else the fake provider.
@NullMarked
package io.highwater.notification.channel.wiring;

import org.jspecify.annotations.NullMarked;
