package io.highwater.notification.channel.smtp;

import jakarta.mail.MessagingException;
import java.util.Properties;
import org.eclipse.angus.mail.smtp.SMTPTransport;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.mail.javamail.JavaMailSenderImpl;

/// Supports addresses with non-ASCII characters before the `@`, which need SMTPUTF8 (RFC 6531). Such mail uses a
/// separate mail sender, because every server that relays it must support the extension.
final class InternationalMail {
    /// The timeout of [#isPossible], which is short because a REST request waits for it.
    private static final String A_MOMENT_MS = "3000";

    private final JavaMailSender usual;

    /// @param usual the sender of all other mail, whose settings are copied
    InternationalMail(JavaMailSender usual) {
        this.usual = usual;
    }

    JavaMailSender sender() {
        return usual instanceof JavaMailSenderImpl configured ? copy(configured) : usual;
    }

    /// Whether the server supports SMTPUTF8. Returns true if the server cannot be queried.
    boolean isPossible() {
        if (!(usual instanceof JavaMailSenderImpl configured)) {
            return true;
        }
        var asking = copy(configured);
        asking.getJavaMailProperties().put("mail.smtp.connectiontimeout", A_MOMENT_MS);
        asking.getJavaMailProperties().put("mail.smtp.timeout", A_MOMENT_MS);
        try (var transport = asking.getSession().getTransport("smtp")) {
            transport.connect(asking.getHost(), asking.getPort(), asking.getUsername(), asking.getPassword());
            return !(transport instanceof SMTPTransport smtp) || smtp.supportsExtension("SMTPUTF8");
        } catch (MessagingException _) {
            return true;
        }
    }

    private static JavaMailSenderImpl copy(JavaMailSenderImpl configured) {
        var properties = new Properties();
        properties.putAll(configured.getJavaMailProperties());
        properties.put("mail.mime.allowutf8", "true");
        var copy = new JavaMailSenderImpl();
        copy.setProtocol(configured.getProtocol());
        copy.setHost(configured.getHost());
        copy.setPort(configured.getPort());
        copy.setUsername(configured.getUsername());
        copy.setPassword(configured.getPassword());
        copy.setJavaMailProperties(properties);
        return copy;
    }
}
