/// What a program that embeds the relay uses: settings, status, access to database and cluster, and `Relays`, which
/// starts it all.
@NullMarked
package io.highwater.relay.source;

import org.jspecify.annotations.NullMarked;
