/// The channels, the provider interface and the results of provider calls. The adapters are in subpackages: one per
/// real provider, and a fake provider for channels without credentials.
@NullMarked
package io.highwater.notification.channel;

import org.jspecify.annotations.NullMarked;
