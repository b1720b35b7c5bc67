package io.highwater.runner.log;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.catalog.ServiceDefinition;
import io.highwater.runner.log.Line.Kind;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/// Formats log lines for the terminal. Control characters in a line are replaced with `?`.
///
/// @param zone the time zone in which timestamps are shown
public record Layout(boolean coloured, ZoneId zone) {
    /// The timestamp format of a log line.
    public static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT);

    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}&&[^\\t]]");
    private static final Pattern NUMBERED = Pattern.compile("(.+)-(\\d+)");
    private static final int SHORT_ID = 6;

    // ANSI SGR parameters.
    private static final int BOLD = 1;
    private static final int FAINT = 2;
    private static final int RED = 31;
    private static final int GREEN = 32;
    private static final int YELLOW = 33;
    private static final int BLUE = 94;
    private static final int MAGENTA = 35;
    private static final int CYAN = 36;
    private static final List<Integer> ID_COLOURS = List.of(GREEN, YELLOW, BLUE, MAGENTA, CYAN);

    private static final List<Integer> DATABASE_COLOURS = List.of(CYAN, GREEN, YELLOW, MAGENTA, BLUE);

    private record Label(String name, int colour) {}

    /// Returns the layout for standard output: coloured on a terminal, unless `NO_COLOR` has a value.
    public static Layout ofOutput(ZoneId zone) {
        return of(Boolean.getBoolean("highwater.terminal"), System.getenv(), zone);
    }

    static Layout of(boolean isTerminal, Map<String, String> environment, ZoneId zone) {
        return new Layout(isTerminal && environment.getOrDefault("NO_COLOR", "").isEmpty(), zone);
    }

    /// Formats a line in the short form: `12:00:01.250 courier       aa58c1 booking is BOOKED`.
    public String brief(Line line) {
        Label label = label(line);
        String time = line.kind() == Kind.UNKNOWN ? "" : TIME.format(line.time().atZone(zone));
        String id =
                line.correlationId().substring(Math.max(0, line.correlationId().length() - SHORT_ID));
        return String.join(
                " ",
                paint(FAINT, "%-12s".formatted(time)),
                paint(label.colour, "%-13s".formatted(label.name)),
                paint(ID_COLOURS.get(Math.floorMod(id.hashCode(), ID_COLOURS.size())), "%-6s".formatted(id)),
                message(line));
    }

    /// Like [#brief], but appends the full correlation id.
    public String briefWithId(Line line) {
        return line.correlationId().isEmpty() ? brief(line) : brief(line) + "  " + paint(FAINT, line.correlationId());
    }

    /// Returns the full original line, prefixed with the process name.
    public String whole(Line line) {
        return paint(label(line).colour, "%-31s |".formatted(line.process())) + " " + asText(line.text());
    }

    private String message(Line line) {
        return switch (line.kind()) {
            case ERROR -> paint(RED, "ERROR " + line.message());
            case WARN -> paint(YELLOW, "WARN " + line.message());
            case ROUTINE, INFO, UNKNOWN -> asText(line.message());
        };
    }

    /// An additional instance appends only its number, as in `saga2`, so that the longest labels still fit.
    private static Label label(Line line) {
        var catalog = ServiceCatalog.current();
        var instance = NUMBERED.matcher(line.process());
        boolean isNumbered = instance.matches();
        return catalog.find(isNumbered ? instance.group(1) : line.process())
                .map(service -> new Label(service.label() + (isNumbered ? instance.group(2) : ""), colour(service)))
                .orElse(new Label(line.process(), BOLD));
    }

    /// Services that share a database share a colour.
    private static int colour(ServiceDefinition service) {
        int index = ServiceCatalog.current().databases().indexOf(service.database());
        return index < 0 ? BOLD : DATABASE_COLOURS.get(index % DATABASE_COLOURS.size());
    }

    private String paint(int colour, String text) {
        return coloured ? "\u001b[" + colour + "m" + asText(text) + "\u001b[0m" : asText(text);
    }

    private static String asText(String text) {
        return CONTROL.matcher(text).replaceAll("?");
    }
}
