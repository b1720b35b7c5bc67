package io.highwater.notification.channel.fake;

import io.highwater.notification.channel.Channel;
import io.highwater.notification.channel.LookupResult;
import io.highwater.notification.channel.OutboundMessage;
import io.highwater.notification.channel.Provider;
import io.highwater.notification.channel.SendResult;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Simulates a provider that honours idempotency keys. Messages are stored instead of delivered.
public final class FakeProvider implements Provider {
    private static final Logger LOG = LoggerFactory.getLogger(FakeProvider.class);

    private final Channel channel;
    private final FaultRegistry faults;
    private final SentMessageStore sent;
    private final RandomGenerator random;

    public FakeProvider(Channel channel, FaultRegistry faults, SentMessageStore sent, RandomGenerator random) {
        this.channel = channel;
        this.faults = faults;
        this.sent = sent;
        this.random = random;
    }

    @Override
    public Channel channel() {
        return channel;
    }

    @Override
    public String name() {
        return "stand-in";
    }

    @Override
    public boolean hasRateLimit() {
        return false;
    }

    @Override
    public SendResult send(OutboundMessage message) {
        // Retries bypass the cache: they are rare, and run in another process than the one that sets faults.
        var inForce = message.attempt() == 1 ? faults.recent(channel) : faults.of(channel);
        var concerning = inForce.stream()
                .filter(fault -> fault.concerns(channel, message.address()))
                .toList();
        if (!pause(concerning)) {
            return new SendResult.Retryable("interrupted before sending");
        }
        var failure = failure(concerning, message.attempt());
        if (failure.isEmpty() || failure.get() == FailureMode.ANSWER_LOST) {
            deliver(message);
        }
        return failure.map(FailureMode::result)
                .orElseGet(() -> new SendResult.Sent(message.deliveryId().toString()));
    }

    @Override
    public LookupResult lookUp(OutboundMessage message) {
        return sent.has(channel, message.deliveryId())
                ? new LookupResult.Found(message.deliveryId().toString())
                : new LookupResult.NotFound();
    }

    private Optional<FailureMode> failure(List<ProviderFault> concerning, int attempt) {
        return concerning.stream()
                .filter(fault -> fault.strikes(attempt, random) || faults.takeNext(fault))
                .map(ProviderFault::failure)
                .findFirst();
    }

    private static boolean pause(List<ProviderFault> concerning) {
        var delay = concerning.stream().map(ProviderFault::delay).reduce(Duration.ZERO, Duration::plus);
        if (delay.isZero()) {
            return true;
        }
        try {
            Thread.sleep(delay);
            return true;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void deliver(OutboundMessage message) {
        var first = sent.note(channel, message);
        LOG.atLevel(first ? Level.DEBUG : Level.INFO)
                .addKeyValue("channel", channel)
                .addKeyValue("deliveryId", message.deliveryId())
                .addKeyValue("subject", message.subject())
                .log(
                        first ? "would have sent {} \"{}\"" : "{} \"{}\" had been sent already, same idempotency key",
                        channel,
                        message.subject());
    }
}
