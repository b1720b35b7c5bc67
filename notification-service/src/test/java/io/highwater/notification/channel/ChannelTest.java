package io.highwater.notification.channel;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ChannelTest {
    @ParameterizedTest
    @ValueSource(strings = {"+15550000500", "+4915112345678", "+1234567"})
    void phoneNumbersAreE164(String number) {
        assertThat(Channel.SMS.accepts(number)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "5550000500", "+05550000500", "+1555 0000500", "+1234567890123456", "+1555000050x"})
    void otherNumbersAreNot(String number) {
        assertThat(Channel.SMS.accepts(number)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "+1 555 000 0100",
                "+1 (555) 000-0100",
                "+1.555.000.0100",
                "+1/555/000\u20110100",
                "+1\u00a0555\u202f000\u00a00100 ",
                "\u202a+15550000100\u202c",
                "\ufeff+1\u200b5550000100",
                "\uff0b\uff11 \uff15\uff15\uff15 0000100",
                "+\u0661 555 0000100"
            })
    void aPhoneNumberIsBroughtIntoOneFormHoweverItIsWritten(String written) {
        assertThat(Channel.SMS.oneForm(written)).isEqualTo("+15550000100");
    }

    /// The zero in parentheses is the trunk prefix for domestic calls.
    @Test
    void theZeroForCallsAtHomeIsLeftOut() {
        assertThat(Channel.SMS.oneForm("+49 (0)151 1234-5678")).isEqualTo("+4915112345678");
    }

    @ParameterizedTest
    @ValueSource(strings = {"555 000 0100", "(0)151 12345678", "0049 151 12345678", "+1 555 000 01x0", "+", ""})
    void aNumberWithoutItsCountryStaysRefused(String written) {
        assertThat(Channel.SMS.accepts(Channel.SMS.oneForm(written))).isFalse();
    }

    @Test
    void copiedMailAddressesLoseWhatNobodySees() {
        assertThat(Channel.EMAIL.oneForm("\u200b carol@example.org\u00a0")).isEqualTo("carol@example.org");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "carol", "carol@", "@example.org", "carol@example", "carol @example.org", "a@b@c.org"})
    void whatIsNoMailboxIsRefused(String address) {
        assertThat(Channel.EMAIL.accepts(address)).isFalse();
    }

    @Test
    void aHugeAddressIsRefusedQuickly() {
        assertThat(Channel.EMAIL.accepts("a@" + "b.".repeat(100_000))).isFalse();
    }

    @Test
    void namesAreFoundInAnyCase() {
        assertThat(Channel.named("sms")).contains(Channel.SMS);
        assertThat(Channel.named("PIGEON")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "SMS, +15550000500, ***0500",
        "EMAIL, carol@example.org, c***@example.org",
        "EMAIL, @example.org, ***",
        "PUSH, device-of-alice, ***lice",
        "PUSH, abc, ***bc",
    })
    void addressesAreMasked(Channel channel, String address, String masked) {
        assertThat(AddressMasker.address(channel, address)).isEqualTo(masked);
    }
}
