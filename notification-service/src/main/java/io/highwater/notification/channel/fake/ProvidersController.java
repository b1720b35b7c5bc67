package io.highwater.notification.channel.fake;

import io.highwater.notification.channel.AddressMasker;
import io.highwater.notification.channel.Channel;
import io.highwater.notification.channel.Provider;
import io.highwater.notification.channel.fake.SentMessageStore.SentMessage;
import io.highwater.notification.mode.WorkerMode;
import io.highwater.outbox.web.RefusedRequestException;
import io.highwater.outbox.web.Violations;
import jakarta.validation.Valid;
import java.util.Arrays;
import java.util.List;
import org.springframework.http.HttpStatus;
import org.springframework.validation.Errors;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/// Injects faults into the fake providers and lists their messages, for demos and tests.
@WorkerMode
@RestController
@RequestMapping("/providers/{channel}")
class ProvidersController {
    private static final int LATEST = 100;

    private final List<Provider> providers;
    private final FaultRegistry faults;
    private final SentMessageStore sent;

    ProvidersController(List<Provider> providers, FaultRegistry faults, SentMessageStore sent) {
        this.providers = providers;
        this.faults = faults;
        this.sent = sent;
    }

    @GetMapping("/faults")
    List<FaultResource> faults(@PathVariable String channel) {
        return faults.of(fakeChannel(channel)).stream().map(FaultResource::of).toList();
    }

    @PutMapping("/faults")
    List<FaultResource> set(@PathVariable String channel, @Valid @RequestBody FaultRequest request, Errors errors) {
        var fake = fakeChannel(channel);
        Violations.refuse(errors);
        faults.set(request.toFault(fake));
        return faults(channel);
    }

    @DeleteMapping("/faults")
    List<FaultResource> lift(@PathVariable String channel) {
        faults.lift(fakeChannel(channel));
        return faults(channel);
    }

    @GetMapping("/messages")
    List<SentMessage> messages(@PathVariable String channel) {
        return sent.latest(fakeChannel(channel), LATEST);
    }

    private Channel fakeChannel(String name) {
        var channel = Channel.named(name)
                .orElseThrow(() -> new RefusedRequestException(
                        HttpStatus.NOT_FOUND, "channel", "must be one of " + Arrays.toString(Channel.values())));
        var isFake = providers.stream()
                .anyMatch(provider -> provider.channel() == channel && provider instanceof FakeProvider);
        if (!isFake) {
            throw new RefusedRequestException(
                    HttpStatus.CONFLICT, "channel", "%s has a real provider, which takes no faults".formatted(channel));
        }
        return channel;
    }

    /// @param recipient the masked address, or `*`
    record FaultResource(
            String recipient, FailureMode failure, int failFirstAttempts, int failNext, double failRate, long delayMs) {
        static FaultResource of(ProviderFault fault) {
            var any = fault.address().equals(ProviderFault.ANY);
            return new FaultResource(
                    any ? ProviderFault.ANY : AddressMasker.address(fault.channel(), fault.address()),
                    fault.failure(),
                    fault.failFirstAttempts(),
                    fault.failNext(),
                    fault.failRate(),
                    fault.delay().toMillis());
        }
    }
}
