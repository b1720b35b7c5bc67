package io.highwater.notification.channel.smtp;

import io.highwater.notification.channel.Channel;
import io.highwater.notification.channel.LookupResult;
import io.highwater.notification.channel.OutboundMessage;
import io.highwater.notification.channel.Provider;
import io.highwater.notification.channel.SendResult;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import org.springframework.mail.MailException;
import org.springframework.mail.javamail.JavaMailSender;

/// Sends e-mail over SMTP. SMTP has no idempotency key, so the delivery id is used as the Message-ID, by which most
/// mailboxes detect duplicates.
public final class SmtpProvider implements Provider {
    /// The timeouts of RFC 5321, 4.5.3.2: five minutes for the greeting plus ten after the message. After an
    /// earlier timeout the server may still deliver the mail, and the retry would be a duplicate.
    private static final Duration LONGEST_CALL = Duration.ofMinutes(15);

    private final JavaMailSender sender;
    private final InternationalMail international;
    private final String from;

    /// @param from the sender's address
    public SmtpProvider(JavaMailSender sender, String from) {
        this.sender = sender;
        this.international = new InternationalMail(sender);
        this.from = from;
    }

    @Override
    public Channel channel() {
        return Channel.EMAIL;
    }

    @Override
    public String name() {
        return "smtp";
    }

    @Override
    public SendResult send(OutboundMessage message) {
        var recipient = MailAddress.of(message.address());
        var way = recipient.isAscii() ? sender : international.sender();
        try {
            way.send(mail(way.createMimeMessage(), recipient, message));
            return new SendResult.Sent(messageId(message));
        } catch (MailException e) {
            return SmtpErrorClassifier.isAfterMessage(e)
                    ? new SendResult.Sent(messageId(message))
                    : SmtpErrorClassifier.of(e);
        } catch (AddressException _) {
            return new SendResult.Permanent("not an e-mail address");
        } catch (MessagingException _) {
            return new SendResult.Misconfigured("no e-mail can be made of this text");
        }
    }

    /// SMTP does not support lookups, so e-mail in doubt is resent instead.
    @Override
    public LookupResult lookUp(OutboundMessage message) {
        return new LookupResult.CannotTell("SMTP does not tell");
    }

    @Override
    public Duration longestCall() {
        return LONGEST_CALL;
    }

    @Override
    public Optional<String> validationError(String address) {
        return MailAddress.of(address).isAscii() || international.isPossible()
                ? Optional.empty()
                : Optional.of("must have only letters without accents before the @: our mail server takes no others");
    }

    private MimeMessage mail(MimeMessage mail, MailAddress recipient, OutboundMessage message)
            throws MessagingException {
        try {
            mail.setFrom(new InternetAddress(from));
        } catch (AddressException _) {
            throw new MessagingException("the sender is not an e-mail address");
        }
        mail.setRecipient(Message.RecipientType.TO, new InternetAddress(recipient.toString()));
        mail.setSubject(message.subject(), StandardCharsets.UTF_8.name());
        mail.setText(message.body(), StandardCharsets.UTF_8.name());
        mail.setHeader("Message-ID", messageId(message));
        return mail;
    }

    private static String messageId(OutboundMessage message) {
        return "<" + message.deliveryId() + "@highwater>";
    }
}
