package io.highwater.notification.channel.smtp;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.notification.channel.OutboundMessage;
import io.highwater.notification.channel.SendResult;
import io.highwater.testing.ports.ReservedPorts;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.config.YamlPropertiesFactoryBean;
import org.springframework.core.io.ClassPathResource;
import org.springframework.mail.javamail.JavaMailSenderImpl;

@Tag("full")
class SmtpProviderIT {
    private static final OutboundMessage MESSAGE = to("carol@example.org");

    @Test
    void theMessageIdIsMadeOfTheDelivery() {
        try (var server = new FakeMailServer(Map.of())) {
            var result = provider(server.port()).send(MESSAGE);

            var id = "<" + MESSAGE.deliveryId() + "@highwater>";
            assertThat(result).isEqualTo(new SendResult.Sent(id));
            assertThat(server.lines()).contains("RCPT TO:<carol@example.org>", "Message-ID: " + id, "Subject: subject");
        }
    }

    /// The replies come from RFC 5321, RFC 3463, Postfix, Exim, Amazon SES and Gmail.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        RCPT | 550 no such user                                          | Permanent
        RCPT | 550 5.1.1 <carol@example.org>: User unknown               | Permanent
        RCPT | 552 5.2.2 mailbox full                                    | Permanent
        .    | 550 5.1.1 The email account does not exist                | Permanent
        RCPT | 554 5.7.1 <carol@example.org>: Relay access denied        | Misconfigured
        RCPT | 550 relay not permitted                                   | Misconfigured
        MAIL | 553 5.1.8 Sender address rejected: Domain not found       | Misconfigured
        MAIL | 530 5.7.0 Must issue a STARTTLS command first             | Misconfigured
        .    | 554 Message rejected: Email address is not verified.      | Misconfigured
        .    | 550 5.7.26 This mail is unauthenticated                   | Misconfigured
        220  | 554 5.7.1 Your address is on a block list                 | Misconfigured
        RCPT | 450 4.2.0 <carol@example.org>: Greylisted                 | Retryable
        MAIL | 454 Throttling failure: Maximum sending rate exceeded     | Retryable
        220  | 421 Too many concurrent SMTP connections                  | Retryable
        .    | ''                                                        | Unknown
        """)
    void eachReplyIsAboutTheRecipientOurSetUpOrAWhile(String command, String reply, String result) {
        try (var server = new FakeMailServer(Map.of(command, reply))) {
            assertThat(provider(server.port()).send(MESSAGE))
                    .satisfies(actual ->
                            assertThat(actual.getClass().getSimpleName()).isEqualTo(result))
                    .asString()
                    .doesNotContain("carol");
        }
    }

    @Test
    void withTheShippedSettingsAServerMayTakeItsTimeAfterTheMessage() {
        var shipped = new YamlPropertiesFactoryBean();
        shipped.setResources(new ClassPathResource("application.yaml"));
        var timeoutMs = shipped.getObject().getProperty("spring.mail.properties.mail.smtp.timeout");
        try (var server = new FakeMailServer(Map.of(), Duration.ofMillis(4_200))) {
            var sender = sender(server.port());
            sender.getJavaMailProperties().put("mail.smtp.timeout", timeoutMs);
            var provider = new SmtpProvider(sender, "shop@highwater.example");

            assertThat(provider.send(MESSAGE)).isInstanceOf(SendResult.Sent.class);
            assertThat(Duration.ofMillis(Long.parseLong(timeoutMs)))
                    .isBetween(Duration.ofMinutes(10), provider.longestCall());
        }
    }

    @Test
    void aGreylistIsWorthDays() {
        try (var server = new FakeMailServer(Map.of("RCPT", "451 4.7.1 try again later"))) {
            assertThat(provider(server.port()).send(MESSAGE))
                    .isInstanceOfSatisfying(
                            SendResult.Retryable.class,
                            busy -> assertThat(busy.worthwhile()).isGreaterThan(Duration.ofDays(1)));
        }
    }

    @Test
    void wrongCredentialsAreOurSetUp() {
        var answers = Map.of("EHLO", "250-fake\r\n250 AUTH PLAIN", "AUTH", "535 5.7.8 Authentication failed");
        try (var server = new FakeMailServer(answers)) {
            var sender = sender(server.port());
            sender.setUsername("shop");
            sender.setPassword("wrong");

            assertThat(new SmtpProvider(sender, "shop@highwater.example").send(MESSAGE))
                    .isEqualTo(new SendResult.Misconfigured("SMTP 535 5.7.8"));
        }
    }

    @Test
    void aServerThatIsNotThereGotNothing() {
        assertThat(provider(ReservedPorts.take()).send(MESSAGE)).isEqualTo(new SendResult.Retryable("cannot connect"));
    }

    @ParameterizedTest
    @CsvSource({
        "info@müller.example, info@xn--mller-kva.example",
        "info@MÜLLER.example, info@xn--mller-kva.example",
        "info@straße.example, info@xn--strae-oqa.example",
        "info@例え.jp,         info@xn--r8jz45g.jp",
        "info@müller。example, info@xn--mller-kva.example"
    })
    void aDomainGoesOutInItsFormForTheDns(String address, String onTheWire) {
        try (var server = new FakeMailServer(Map.of())) {
            assertThat(provider(server.port()).send(to(address))).isInstanceOf(SendResult.Sent.class);

            assertThat(server.lines()).contains("RCPT TO:<" + onTheWire + ">");
        }
    }

    @Test
    void lettersBeforeTheAtNeedAServerThatTakesThem() {
        try (var modern = new FakeMailServer(Map.of("EHLO", "250-fake\r\n250 SMTPUTF8"));
                var old = new FakeMailServer(Map.of())) {
            var provider = provider(modern.port());

            assertThat(provider.validationError("jürgen@example.org")).isEmpty();
            assertThat(provider.send(to("jürgen@müller.example"))).isInstanceOf(SendResult.Sent.class);
            assertThat(modern.lines())
                    .contains("MAIL FROM:<shop@highwater.example> SMTPUTF8", "RCPT TO:<jürgen@xn--mller-kva.example>");
            assertThat(provider(old.port()).validationError("jürgen@example.org"))
                    .isPresent();
            assertThat(provider(old.port()).validationError("juergen@müller.example"))
                    .isEmpty();
        }
    }

    private static OutboundMessage to(String address) {
        return new OutboundMessage(UUID.randomUUID(), address, "subject", "body", 1, Instant.now());
    }

    private static SmtpProvider provider(int port) {
        return new SmtpProvider(sender(port), "shop@highwater.example");
    }

    private static JavaMailSenderImpl sender(int port) {
        var sender = new JavaMailSenderImpl();
        sender.setHost("127.0.0.1");
        sender.setPort(port);
        sender.getJavaMailProperties().put("mail.smtp.timeout", "3000");
        return sender;
    }
}
