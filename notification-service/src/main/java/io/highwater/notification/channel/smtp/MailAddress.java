package io.highwater.notification.channel.smtp;

import com.ibm.icu.text.IDNA;
import java.nio.charset.StandardCharsets;

/// An e-mail address with its domain in Punycode, as mail servers expect it: `xn--mller-kva.example`.
///
/// @param local the part before the `@`; non-ASCII characters need a server with SMTPUTF8 (RFC 6531)
/// @param domain the domain in ASCII; an invalid one is left unchanged, for the server to reject
record MailAddress(String local, String domain) {
    /// Non-transitional IDNA, as in browsers: `straße.example` is not mapped to `strasse.example`.
    private static final IDNA DOMAINS = IDNA.getUTS46Instance(
            IDNA.NONTRANSITIONAL_TO_ASCII | IDNA.CHECK_BIDI | IDNA.CHECK_CONTEXTJ | IDNA.USE_STD3_RULES);

    static MailAddress of(String address) {
        var at = address.lastIndexOf('@');
        var domain = address.substring(at + 1);
        var errors = new IDNA.Info();
        var ascii = DOMAINS.nameToASCII(domain, new StringBuilder(), errors).toString();
        return new MailAddress(address.substring(0, Math.max(at, 0)), errors.hasErrors() ? domain : ascii);
    }

    boolean isAscii() {
        return StandardCharsets.US_ASCII.newEncoder().canEncode(toString());
    }

    @Override
    public String toString() {
        return local + "@" + domain;
    }
}
