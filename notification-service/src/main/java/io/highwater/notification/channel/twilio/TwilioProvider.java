package io.highwater.notification.channel.twilio;

import com.twilio.exception.TwilioException;
import com.twilio.http.TwilioRestClient;
import com.twilio.rest.api.v2010.account.Message;
import com.twilio.type.PhoneNumber;
import io.highwater.notification.channel.Channel;
import io.highwater.notification.channel.LookupResult;
import io.highwater.notification.channel.OutboundMessage;
import io.highwater.notification.channel.Provider;
import io.highwater.notification.channel.SendResult;
import io.highwater.notification.channel.http.FailedCallException;
import io.highwater.notification.channel.http.HttpErrorClassifier;
import io.highwater.notification.channel.http.SingleAttemptHttpClient;
import java.time.Duration;
import java.util.Iterator;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/// Sends SMS through the Twilio SDK. Twilio has no idempotency key, so a message in doubt is looked up in the account's
/// message list by number and body. The body names the order and event, so it identifies the delivery.
public final class TwilioProvider implements Provider {
    private static final int PAGE = 200;
    /// The tolerated skew between Twilio's clock and ours.
    private static final Duration CLOCKS_APART = Duration.ofMinutes(1);

    private final TwilioRestClient client;
    private final TwilioSettings settings;

    public TwilioProvider(JsonMapper json, HttpErrorClassifier results, TwilioSettings settings) {
        var call = new SingleAttemptHttpClient(results, new TwilioErrorClassifier(json));
        this.client = new TwilioRestClient.Builder(settings.accountSid(), settings.authToken())
                .httpClient(new TwilioHttpClient(settings.baseUrl(), call))
                .build();
        this.settings = settings;
    }

    @Override
    public Channel channel() {
        return Channel.SMS;
    }

    @Override
    public String name() {
        return "twilio";
    }

    @Override
    public SendResult send(OutboundMessage message) {
        try {
            var creator = Message.creator(
                    new PhoneNumber(message.address()), new PhoneNumber(settings.from()), message.body());
            settings.reportsOn(message).ifPresent(creator::setStatusCallback);
            return TwilioStatusMapper.resultOf(creator.create(client));
        } catch (FailedCallException e) {
            return e.result();
        } catch (TwilioException _) { // Twilio accepted the message, but the SDK cannot parse the response
            return new SendResult.Sent("");
        }
    }

    /// Scans the message list from the newest entry back to the delivery's creation time. Twilio's filter by sent
    /// date is not used, because a queued message has no such date.
    @Override
    public LookupResult lookUp(OutboundMessage message) {
        var from = message.createdAt().minus(CLOCKS_APART);
        try {
            var sent = Message.reader()
                    .setTo(new PhoneNumber(message.address()))
                    .pageSize(PAGE)
                    .read(client);
            var copies = StreamSupport.stream(sent.spliterator(), false)
                    .takeWhile(candidate -> candidate.getDateCreated() == null
                            || !candidate.getDateCreated().toInstant().isBefore(from))
                    .filter(candidate ->
                            !TwilioStatusMapper.isInbound(candidate) && isCopy(message, candidate.getBody()))
                    .map(TwilioStatusMapper::resultOf);
            return verdictOn(copies.iterator());
        } catch (FailedCallException | TwilioException e) {
            return new LookupResult.CannotTell(e.getClass().getSimpleName());
        }
    }

    @Override
    public Duration settledAfter() {
        return settings.listLag();
    }

    /// Returns `Found` at the first copy that has not failed, without further paging; otherwise the newest failure.
    private static LookupResult verdictOn(Iterator<SendResult> copies) {
        LookupResult verdict = new LookupResult.NotFound();
        while (copies.hasNext()) {
            var copy = copies.next();
            if (copy instanceof SendResult.Sent(String reference)) {
                return new LookupResult.Found(reference);
            }
            if (verdict instanceof LookupResult.NotFound) {
                verdict = new LookupResult.Failed(copy);
            }
        }
        return verdict;
    }

    /// Compares bodies by suffix, because Twilio prefixes the messages of trial accounts and trims whitespace.
    private static boolean isCopy(OutboundMessage message, @Nullable String listed) {
        return listed != null && listed.strip().endsWith(message.body().strip());
    }
}
