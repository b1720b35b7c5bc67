package io.highwater.broker.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.core.controller.access.DelegationTokenControlManager;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.MetadataRecord;
import io.highwater.broker.protocol.metadata.DelegationTokenRecord;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DelegationTokenControlManagerTest {
    private final DelegationTokenControlManager decisions =
            new DelegationTokenControlManager(10_000, 1_000, new SplittableRandom(1));

    @Test
    void aUserWithAllItsTokensLeavesRoomForAnotherUntilTheyExpire() {
        var tokens = IntStream.range(0, 13_000)
                .mapToObj(number -> MetadataRecord.of(
                        of("User:greedy").tokenId("t" + number).expirationTimestamp(1_000)))
                .toList();
        var image = MetadataImage.EMPTY.apply(tokens);

        assertThat(decisions.create(image, of("User:greedy"), 0, 0).response()).isEmpty();
        assertThat(decisions.create(image, of("User:shop"), 0, 0).response()).isPresent();
        assertThat(decisions.create(image, of("User:greedy"), 0, 1_001).response())
                .isPresent();
    }

    private static DelegationTokenRecord of(String user) {
        return new DelegationTokenRecord().owner(user).requester(user);
    }
}
