package io.highwater.console.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.samskivert.mustache.Mustache;
import java.math.BigDecimal;
import java.net.URLEncoder;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.springframework.web.util.HtmlUtils;

/// How values are written in templates.
final class Formats {
    private static final DateTimeFormatter UTC =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

    /// Used as in `{{#words}}{{status}}{{/words}}`. They get text that is escaped already.
    static final Map<String, Mustache.Lambda> LAMBDAS = Map.of(
            "time", lambda(Formats::time),
            "words", lambda(code -> code.replace('_', ' ').toLowerCase(Locale.ROOT)),
            "money", lambda(cents -> new BigDecimal(cents).movePointLeft(2).toPlainString()),
            "parameter", lambda(text -> URLEncoder.encode(HtmlUtils.htmlUnescape(text), UTF_8)));

    private Formats() {}

    static String text(Object value) {
        return value instanceof Duration duration ? duration(duration) : String.valueOf(value);
    }

    private static String duration(Duration time) {
        if (!time.isPositive()) {
            return "0 s";
        }
        if (time.toSeconds() == 0) {
            return time.toMillis() + " ms";
        }
        if (time.toMinutes() < 2) {
            return String.format(Locale.ROOT, "%.1f s", time.toMillis() / 1e3);
        }
        return time.toHours() < 2
                ? "%s min %s s".formatted(time.toMinutes(), time.toSecondsPart())
                : "%s h %s min".formatted(time.toHours(), time.toMinutesPart());
    }

    /// The page's script writes the reader's time in the same width, so nothing moves.
    private static String time(String instant) {
        Instant at = Instant.parse(instant).truncatedTo(ChronoUnit.MILLIS);
        return "<time datetime=\"%1$s\" title=\"%1$s\">%2$s</time>".formatted(at, UTC.format(at));
    }

    private static Mustache.Lambda lambda(UnaryOperator<String> format) {
        return (fragment, out) -> out.write(format.apply(fragment.execute()));
    }
}
