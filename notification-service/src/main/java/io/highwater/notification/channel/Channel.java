package io.highwater.notification.channel;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// The notification channels. Each has one provider and its own address format.
public enum Channel {
    /// A push message to an app; the address is the device's registration token.
    PUSH("a registration token of 8 to 4096 visible characters", "[\\x21-\\x7e]{8,4096}", true),

    /// A text message; the address is a phone number in E.164. Duplicates cost money and providers accept no
    /// idempotency key, so a message with an unknown outcome is looked up before it is resent.
    SMS("a phone number with its country, such as +1 555 000 0100", "\\+[1-9][0-9]{6,14}", false),

    EMAIL("an e-mail address", "[^@\\s\\p{Cntrl}]{1,64}@[^@\\s\\p{Cntrl}]{1,189}\\.[^@\\s\\p{Cntrl}.]{2,63}", true);

    private final String addressForm;
    private final Pattern address;
    private final boolean resentInDoubt;

    Channel(String addressForm, String address, boolean resentInDoubt) {
        this.addressForm = addressForm;
        this.address = Pattern.compile(address);
        this.resentInDoubt = resentInDoubt;
    }

    /// Returns the channel with this name, ignoring case, or empty if there is none.
    public static Optional<Channel> named(String name) {
        return Arrays.stream(values())
                .filter(channel -> channel.name().equals(name.toUpperCase(Locale.ROOT)))
                .findFirst();
    }

    /// Describes the address format for error messages, such as "an e-mail address".
    public String addressForm() {
        return addressForm;
    }

    /// Normalizes user input to the form in which addresses are stored. The result may still be invalid.
    public String oneForm(String written) {
        if (accepts(written)) {
            return written;
        }
        return this == SMS ? AddressNormalizer.phoneNumber(written) : AddressNormalizer.trimmed(written);
    }

    /// Whether `candidate` has this channel's address format. The address need not exist.
    public boolean accepts(String candidate) {
        return address.matcher(candidate).matches();
    }

    /// Whether a message with an unknown outcome is resent without a lookup, at the risk of a duplicate.
    public boolean resentInDoubt() {
        return resentInDoubt;
    }
}
