package io.highwater.notification.preferences;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.notification.channel.Channel;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ChoicesTest {
    private static final Map<Channel, Contact> CONTACTS = Map.of(
            Channel.PUSH, new Contact(true, "device-1"),
            Channel.SMS, new Contact(false, "+15550000100"),
            Channel.EMAIL, new Contact(true, "a@example.org"));

    @Test
    void withoutAnOrderEveryChannelThatIsOnIsTakenAtOnce() {
        var choices = Choices.of(CONTACTS);

        assertThat(choices.channelsExcept(Set.of())).containsExactly(Channel.PUSH, Channel.EMAIL);
        assertThat(choices.channelsExcept(Set.of(Channel.PUSH))).containsExactly(Channel.EMAIL);
    }

    @Test
    void withAnOrderOneFollowsTheOtherAndWhatIsOffIsPassedOver() {
        var choices = choices(Channel.SMS, Channel.EMAIL);

        assertThat(choices.channelsExcept(Set.of())).containsExactly(Channel.EMAIL);
        assertThat(choices.channelsExcept(Set.of(Channel.EMAIL))).containsExactly(Channel.PUSH);
        assertThat(choices.channelsExcept(Set.of(Channel.EMAIL, Channel.PUSH))).isEmpty();
    }

    @Test
    void aChannelThatWasSwitchedOffMeanwhileHasANextOne() {
        assertThat(choices(Channel.EMAIL).channelsExcept(Set.of(Channel.SMS))).containsExactly(Channel.EMAIL);
    }

    private static Choices choices(Channel... order) {
        return new Choices(CONTACTS, List.of(order), Set.of(), null, "en");
    }
}
