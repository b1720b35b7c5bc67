/// Notifies customers about their orders, on the channels that they have chosen.
///
/// `channel` calls the providers, `preferences` stores each user's channels and addresses, `template` renders the
/// texts, `delivery` manages each message's life cycle, and `mode` selects the beans of the jar's two processes.
@NullMarked
package io.highwater.notification;

import org.jspecify.annotations.NullMarked;
