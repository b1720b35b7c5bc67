package io.highwater.notification.channel;

import com.google.i18n.phonenumbers.NumberParseException;
import com.google.i18n.phonenumbers.PhoneNumberUtil;
import com.google.i18n.phonenumbers.PhoneNumberUtil.PhoneNumberFormat;
import java.util.regex.Pattern;

/// Normalizes addresses as people write and copy them.
final class AddressNormalizer {
    /// Space, and invisible marks, such as those for the direction of a text.
    private static final String UNSEEN = "[\\p{Z}\\p{Cf}\\s]";

    private static final Pattern AT_ENDS = Pattern.compile("^" + UNSEEN + "+|" + UNSEEN + "+$");
    private static final Pattern ANYWHERE = Pattern.compile(UNSEEN + "+");
    /// Digits of any script between signs that group them.
    private static final Pattern PHONE_NUMBER = Pattern.compile("[+\uff0b][\\p{Nd}\\p{Pd}().\\[\\]/\u2212]{7,40}");

    private AddressNormalizer() {}

    static String trimmed(String address) {
        return AT_ENDS.matcher(address).replaceAll("");
    }

    /// In E.164. A number without its country stays as it is: it could be anybody's.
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
