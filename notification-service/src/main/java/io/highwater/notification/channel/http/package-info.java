/// Classifies HTTP responses and connection failures, for all providers with an HTTP API.
@NullMarked
package io.highwater.notification.channel.http;

import org.jspecify.annotations.NullMarked;
