package io.highwater.notification.channel;

import com.google.i18n.phonenumbers.NumberParseException;
import com.google.i18n.phonenumbers.PhoneNumberUtil;
import com.google.i18n.phonenumbers.PhoneNumberUtil.PhoneNumberFormat;
import java.util.regex.Pattern;

/// Normalizes addresses that users have typed or pasted.
final class AddressNormalizer {
    /// Whitespace and invisible format characters, such as text direction marks.
    private static final String UNSEEN = "[\\p{Z}\\p{Cf}\\s]";

    private static final Pattern AT_ENDS = Pattern.compile("^" + UNSEEN + "+|" + UNSEEN + "+$");
    private static final Pattern ANYWHERE = Pattern.compile(UNSEEN + "+");
    /// A plus sign followed by digits of any script and grouping punctuation.
    private static final Pattern PHONE_NUMBER = Pattern.compile("[+\uff0b][\\p{Nd}\\p{Pd}().\\[\\]/\u2212]{7,40}");

    private AddressNormalizer() {}

    static String trimmed(String address) {
        return AT_ENDS.matcher(address).replaceAll("");
    }

    /// Returns the number in E.164, or unchanged if it is malformed or lacks a country code.
    static String phoneNumber(String written) {
        var number = ANYWHERE.matcher(written).replaceAll("");
        if (!PHONE_NUMBER.matcher(number).matches()) {
            return written;
        }
        try {
            var phones = PhoneNumberUtil.getInstance();
            return phones.format(phones.parse(number, null), PhoneNumberFormat.E164);
        } catch (NumberParseException _) {
            return written;
        }
    }
}
