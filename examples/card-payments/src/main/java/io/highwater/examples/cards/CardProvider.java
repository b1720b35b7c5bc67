package io.highwater.examples.cards;

import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig;
import io.highwater.examples.cards.Messages.Charged;
import io.highwater.examples.cards.Messages.Declined;
import io.highwater.examples.cards.Messages.Payment;
import io.highwater.examples.cards.Messages.Reply;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClient;

/// The client of the payment provider, which acts once for each `Idempotency-Key`. While the circuit is open, the
/// listener takes that for an outage: its commands wait, and use up no attempts.
@Component
class CardProvider {
    /// The answers that say that nothing was charged, and that no repetition will charge anything.
    private static final Set<HttpStatusCode> REFUSALS =
            Set.of(HttpStatus.BAD_REQUEST, HttpStatus.PAYMENT_REQUIRED, HttpStatus.NOT_FOUND);

    private final RestClient http;
    private final CircuitBreaker breaker = CircuitBreaker.of(
            "card-provider",
            CircuitBreakerConfig.custom()
                    .waitDurationInOpenState(Duration.ofSeconds(10))
                    .build());

    private record Charge(String id) {}

    CardProvider(RestClient.Builder http, @Value("${cards.provider-url}") String url) {
        this.http = http.baseUrl(url).build();
    }

    /// Returns a refusal as a reply, because an exception would mean that the outcome is unknown.
    Reply charge(String key, Payment payment) {
        return breaker.executeSupplier(() -> http.post()
                .uri("/charges")
                .header("Idempotency-Key", key)
                .body(payment)
                .exchangeForRequiredValue((_, response) -> {
                    if (REFUSALS.contains(response.getStatusCode())) {
                        return new Declined();
                    }
                    if (!response.getStatusCode().is2xxSuccessful()) {
                        throw response.createException();
                    }
                    return new Charged(Objects.requireNonNull(response.bodyTo(Charge.class))
                            .id());
                }));
    }

    void refund(String key, String chargeId) {
        breaker.executeRunnable(() -> http.post()
                .uri("/charges/{id}/refund", chargeId)
                .header("Idempotency-Key", key)
                .retrieve()
                .toBodilessEntity());
    }
}
