/// The fake provider for channels without credentials. It stores and logs messages, and supports fault injection.
///
/// Messages and faults are kept in the database, so that both processes share them.
@NullMarked
package io.highwater.notification.channel.fake;

import org.jspecify.annotations.NullMarked;
