package io.highwater.broker.server.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.broker.core.limit.Usage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RequestMemoryPoolTest {
    private final RequestMemoryPool memory = new RequestMemoryPool(1_000_000, Usage.UNWATCHED);
    private final List<String> cutOff = new ArrayList<>();

    @Test
    void whatDoesNotFitWaitsUntilARequestIsAnswered() throws FrameViolationException {
        RequestMemoryPool.Claim first = claim("first", 600_000, 0).orElseThrow();
        first.finish();

        assertThat(claim("second", 600_000, 60_000)).isEmpty();
        first.release();
        first.release();

        assertThat(claim("second", 600_000, 60_000)).isPresent();
        assertThat(memory.used()).isEqualTo(600_000);
        assertThat(cutOff).isEmpty();
    }

    @Test
    void aSlowClientIsCutOffWhenAnotherWaits() throws FrameViolationException {
        claim("quick", 300_000, 0).orElseThrow().received(290_000);
        claim("slow", 300_000, 0).orElseThrow().received(70_000);
        claim("silent", 300_000, 0);

        assertThat(claim("waiting", 300_000, RequestMemoryPool.GRACE_MS - 1)).isEmpty();
        assertThat(cutOff).isEmpty();
        assertThat(claim("waiting", 300_000, RequestMemoryPool.GRACE_MS)).isPresent();

        assertThat(cutOff).containsExactly("silent");
    }

    @Test
    void aSmallerRequestGoesFirst() throws FrameViolationException {
        claim("large", 900_000, 0).orElseThrow().received(899_999);

        assertThat(claim("larger", 900_001, RequestMemoryPool.GRACE_MS)).isEmpty();
        assertThat(claim("small", 200_000, RequestMemoryPool.GRACE_MS)).isPresent();

        assertThat(cutOff).containsExactly("large");
    }

    @Test
    void noClientIsCutOffInVain() throws FrameViolationException {
        claim("in work", 900_000, 0).orElseThrow().finish();
        claim("silent", 100_000, 0);

        assertThat(claim("waiting", 200_000, 10_000)).isEmpty();

        assertThat(cutOff).isEmpty();
    }

    @Test
    void aRequestAboveTheWholeMemoryIsRefused() {
        assertThatThrownBy(() -> claim("huge", 1_000_001, 0)).hasMessageContaining("queued.max.request.bytes");
    }

    private Optional<RequestMemoryPool.Claim> claim(String name, int bytes, long nowMs) throws FrameViolationException {
        return memory.claim(bytes, nowMs, () -> cutOff.add(name));
    }
}
