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

/// Formats values for templates.
public final class Formats {
    private static final DateTimeFormatter UTC =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

    /// Formatting lambdas, used as in `{{#words}}{{status}}{{/words}}`. Their input is already HTML-escaped.
    static final Map<String, Mustache.Lambda> LAMBDAS = Map.of(
            "time", lambda(Formats::time),
            "words", lambda(code -> code.replace('_', ' ').toLowerCase(Locale.ROOT)),
            "money", lambda(cents -> new BigDecimal(cents).movePointLeft(2).toPlainString()),
            "inUnits", lambda(bytes -> size(Long.parseLong(bytes))),
            "parameter", lambda(text -> URLEncoder.encode(HtmlUtils.htmlUnescape(text), UTF_8)));

    private Formats() {}

    static String text(Object value) {
        return value instanceof Duration duration ? duration(duration) : String.valueOf(value);
    }

    public static String size(long bytes) {
        if (bytes < 1024) {
            return bytes + " B";
        }
        int power = (63 - Long.numberOfLeadingZeros(bytes)) / 10;
        return "%s %siB".formatted(decimal((double) bytes / (1L << (10 * power))), "KMGTPE".charAt(power - 1));
    }

    /// Formats a number with one decimal place, omitting `.0`.
    public static String decimal(double number) {
        return String.format(Locale.ROOT, "%.1f", number).replace(".0", "");
    }

    public static String duration(Duration time) {
        if (!time.isPositive()) {
            return "0 s";
        }
        if (time.toSeconds() == 0) {
            return time.toMillis() + " ms";
        }
        if (time.toMinutes() < 2) {
            return decimal(time.toMillis() / 1e3) + " s";
        }
        if (time.toHours() < 2) {
            return both(time.toMinutes(), "min", time.toSecondsPart(), "s");
        }
        return time.toDays() < 2
                ? both(time.toHours(), "h", time.toMinutesPart(), "min")
                : both(time.toDays(), "d", time.toHoursPart(), "h");
    }

    private static String both(long large, String largeUnit, int small, String smallUnit) {
        return large + " " + largeUnit + (small == 0 ? "" : " " + small + " " + smallUnit);
    }

    /// Renders a UTC time. The page's script replaces it with local time of equal width, so the layout is stable.
    private static String time(String instant) {
        Instant at = Instant.parse(instant).truncatedTo(ChronoUnit.MILLIS);
        return "<time datetime=\"%1$s\" title=\"%1$s\">%2$s</time>".formatted(at, UTC.format(at));
    }

    private static Mustache.Lambda lambda(UnaryOperator<String> format) {
        return (fragment, out) -> out.write(format.apply(fragment.execute()));
    }
}
