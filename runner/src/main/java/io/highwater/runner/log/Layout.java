package io.highwater.runner.log;

import io.highwater.runner.log.Line.Kind;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/// How a line looks on the terminal. Control characters of the line itself become `?`.
///
/// @param zone in which times are shown
public record Layout(boolean coloured, ZoneId zone) {
    /// The time of a line.
    public static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT);

    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}&&[^\\t]]");
    private static final Pattern NUMBERED = Pattern.compile("(.+)-(\\d+)");
    private static final int SHORT_ID = 6;

    // Parameters of the escape sequence that sets a colour.
    private static final int BOLD = 1;
    private static final int FAINT = 2;
    private static final int RED = 31;
    private static final int GREEN = 32;
    private static final int YELLOW = 33;
    private static final int BLUE = 94;
    private static final int MAGENTA = 35;
    private static final int CYAN = 36;
    private static final List<Integer> ORDER_COLOURS = List.of(GREEN, YELLOW, BLUE, MAGENTA, CYAN);

    private static final Map<String, Label> LABELS = Map.of(
            "order-service", new Label("order", CYAN),
            "saga-orchestrator", new Label("saga", MAGENTA),
            "inventory-service", new Label("inventory", GREEN),
            "payment-service", new Label("payment", YELLOW),
            "notification-service", new Label("notification", BLUE),
            "notification-dead-letter-worker", new Label("dead-letters", BLUE),
            "outbox-relay", new Label("relay", BOLD),
            "order-insights", new Label("insights", BOLD),
            "connect-worker", new Label("connect", BOLD));

    private record Label(String name, int colour) {}

    /// For standard output: coloured on a terminal, unless `NO_COLOR` has a value.
    public static Layout ofOutput(ZoneId zone) {
        return of(Boolean.getBoolean("highwater.terminal"), System.getenv(), zone);
    }

    static Layout of(boolean isTerminal, Map<String, String> environment, ZoneId zone) {
        return new Layout(isTerminal && environment.getOrDefault("NO_COLOR", "").isEmpty(), zone);
    }

    /// `12:00:01.250 inventory     aa58c1 reserved 1 lamp`
    public String brief(Line line) {
        Label label = label(line);
        String time = line.kind() == Kind.UNKNOWN ? "" : TIME.format(line.time().atZone(zone));
        String order = line.orderId().substring(Math.max(0, line.orderId().length() - SHORT_ID));
        return String.join(
                " ",
                paint(FAINT, "%-12s".formatted(time)),
                paint(label.colour, "%-13s".formatted(label.name)),
                paint(
                        ORDER_COLOURS.get(Math.floorMod(order.hashCode(), ORDER_COLOURS.size())),
                        "%-6s".formatted(order)),
                message(line));
    }

    /// As [#brief], and the order's whole id at the end.
    public String briefWithId(Line line) {
        return line.orderId().isEmpty() ? brief(line) : brief(line) + "  " + paint(FAINT, line.orderId());
    }

    /// All that the process wrote, after its name.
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

    /// A further instance adds only its number, for which the longest labels have room: `saga2`.
    private static Label label(Line line) {
        var instance = NUMBERED.matcher(line.process());
        Label first = instance.matches() ? LABELS.get(instance.group(1)) : null;
        if (first != null) {
            return new Label(first.name + instance.group(2), first.colour);
        }
        return LABELS.getOrDefault(line.process(), new Label(line.process(), BOLD));
    }

    private String paint(int colour, String text) {
        return coloured ? "\u001b[" + colour + "m" + asText(text) + "\u001b[0m" : asText(text);
    }

    private static String asText(String text) {
        return CONTROL.matcher(text).replaceAll("?");
    }
}
