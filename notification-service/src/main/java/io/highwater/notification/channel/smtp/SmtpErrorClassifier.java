package io.highwater.notification.channel.smtp;

import io.highwater.notification.channel.SendResult;
import jakarta.mail.MessagingException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;
import org.eclipse.angus.mail.smtp.SMTPSendFailedException;
import org.springframework.mail.MailAuthenticationException;
import org.springframework.mail.MailException;
import org.springframework.mail.MailSendException;

/// Classifies the replies of mail servers.
///
/// | reply | error class |
/// |---|---|
/// | 4xx | temporary: greylisting, a full mailbox, too many messages |
/// | 5xx with the code 5.1.x or 5.2.x, but not 5.1.7 or 5.1.8 | recipient: an unknown or disabled mailbox |
/// | 5xx to `RCPT` without an enhanced code, unless it mentions relaying | recipient |
/// | any other 5xx: to the login, the sender's address or the message | configuration |
///
/// If an established connection breaks, the outcome is unknown.
///
/// Source: RFC 5321, RFC 3463 (enhanced status codes), Amazon SES and Postfix for the replies used in practice.
final class SmtpErrorClassifier {
    /// How long a client keeps retrying after temporary errors (RFC 5321, 4.5.4.1).
    private static final Duration GIVE_UP = Duration.ofDays(4);

    private static final Pattern REPLY =
            Pattern.compile("(?s)([45][0-9]{2})(?:[ -]+([45]\\.[0-9]{1,3}\\.[0-9]{1,3}))?.*");
    private static final Pattern REFUSED_GREETING = Pattern.compile("response: ([45][0-9]{2})");
    private static final Pattern ABOUT_RECIPIENT = Pattern.compile("5\\.(?:1\\.(?![78]$)|2\\.)[0-9]+");

    private SmtpErrorClassifier() {}

    static SendResult of(MailException failure) {
        var causes = causes(failure);
        // The reply to RCPT is more specific than the summary of the SMTP transaction.
        return causes.stream()
                .filter(SMTPAddressFailedException.class::isInstance)
                .findFirst()
                .or(() -> causes.stream()
                        .filter(SMTPSendFailedException.class::isInstance)
                        .findFirst())
                .flatMap(refusal ->
                        ofReply(String.valueOf(refusal.getMessage()), refusal instanceof SMTPAddressFailedException))
                .orElseGet(() -> withoutReply(failure, causes));
    }

    private static Optional<SendResult> ofReply(String reply, boolean toRecipient) {
        var parts = REPLY.matcher(reply.strip());
        if (!parts.matches()) {
            return Optional.empty();
        }
        var code = Optional.ofNullable(parts.group(2));
        var cause = "SMTP " + parts.group(1) + code.map(" "::concat).orElse("");
        if (parts.group(1).startsWith("4")) {
            return Optional.of(new SendResult.Retryable(cause, Optional.empty(), GIVE_UP));
        }
        var aboutRecipient = code.map(detail -> ABOUT_RECIPIENT.matcher(detail).matches())
                .orElse(toRecipient && !reply.toLowerCase(Locale.ROOT).contains("relay"));
        return Optional.of(aboutRecipient ? new SendResult.Permanent(cause) : new SendResult.Misconfigured(cause));
    }

    private static SendResult withoutReply(MailException failure, List<Throwable> causes) {
        if (failure instanceof MailAuthenticationException) {
            return causes.stream()
                    .flatMap(cause -> ofReply(String.valueOf(cause.getMessage()), false).stream())
                    .findFirst()
                    .orElse(new SendResult.Misconfigured("SMTP credentials refused"));
        }
        if (!(failure.getCause() instanceof MessagingException connecting) || !failsAll(failure, connecting)) {
            return new SendResult.Unknown("connection lost before the answer");
        }
        var greeting = REFUSED_GREETING.matcher(String.valueOf(connecting.getMessage()));
        return greeting.find()
                ? ofReply(greeting.group(1), false).orElseThrow()
                : new SendResult.Retryable("cannot connect");
    }

    /// Whether the failure occurred only on closing the connection, after the server had accepted the message.
    static boolean isAfterMessage(MailException failure) {
        return failure instanceof MailSendException send
                && send.getCause() != null
                && send.getMessageExceptions().length == 0;
    }

    /// Whether the failure preceded all messages. Spring then reports the same cause for each of them.
    private static boolean failsAll(MailException failure, Throwable cause) {
        return failure instanceof MailSendException send
                && Arrays.stream(send.getMessageExceptions()).allMatch(cause::equals);
    }

    /// Returns all nested exceptions. Jakarta Mail chains them in two ways, and Spring adds a third.
    private static List<Throwable> causes(MailException failure) {
        var found = new ArrayList<Throwable>();
        var open = new ArrayDeque<Throwable>(List.of(failure));
        while (!open.isEmpty()) {
            var next = open.remove();
            found.add(next);
            if (next.getCause() != null) {
                open.add(next.getCause());
            }
            if (next instanceof MessagingException messaging && messaging.getNextException() != null) {
                open.add(messaging.getNextException());
            }
            if (next instanceof MailSendException send) {
                open.addAll(List.of(send.getMessageExceptions()));
            }
        }
        return found;
    }
}
