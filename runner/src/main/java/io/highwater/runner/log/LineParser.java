package io.highwater.runner.log;

import io.highwater.runner.log.Line.Kind;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses the log lines of one process, which must be passed in order.
///
/// Thread-safety: none.
public final class LineParser {
    private static final String TIME = "(?<time>\\d\\d:\\d\\d:\\d\\d\\.\\d{3})";
    private static final Duration HALF_A_DAY = Duration.ofHours(12);

    /// The pattern of `libs/platform-commons`.
    private static final Pattern SERVICE = pattern(
            TIME + " (?<level>[A-Z ]{5}) .{6} (?<message>[^\\t]*)\\t(?:\\S* \\[\\w*] \\[(?<correlation>[^]]*)])?.*");

    /// The format of the runner and the Connect worker.
    private static final Pattern PLAIN = pattern(TIME + " (?<level>[A-Z]+) (?<message>.*)");

    private static final Pattern BROKER =
            pattern("[\\d-]{10}T" + TIME + "(?<zone>\\S+) (?<level>[A-Z]+) (?<message>.*)");
    private static final Pattern POSTGRES =
            pattern("[\\d-]{10} " + TIME + " (?<zone>\\S+) \\[\\d+] (?<level>[A-Z]+): +(?<message>.*)");
    private static final Pattern REDIS =
            pattern("\\d+:\\w \\d+ \\w+ \\d+ " + TIME + " (?<level>[-.*#]) (?<message>.*)");

    /// Messages of every start or stop, which are routine at any level. Redis needs overcommit only for saving,
    /// which is disabled. PostgreSQL logs each health check that arrives before it is ready.
    private static final Pattern HARMLESS = Pattern.compile(String.join(
            "|",
            "highwater .* started in \\d+ ms|stopped$",
            "the database system is (starting up|not yet accepting connections)",
            "oO0OoO0OoO0Oo|Redis version=|Configuration loaded|Server initialized|WARNING Memory overcommit",
            "\\d+:signal-handler|User requested shutdown|Redis is now ready to exit"));

    /// Problems that PostgreSQL logs at its routine level, `LOG`.
    private static final Pattern POSTGRES_TROUBLE = Pattern.compile(String.join(
            "|",
            "was terminated by signal|was interrupted|not properly shut down",
            "terminating (any other|walsender)|invalidating .*slot|could not (bind|fork|write)"));

    private final String process;
    private final Clock clock;
    private Instant time;
    private Kind kind = Kind.UNKNOWN;

    /// @param clock supplies the date, and the zone for timestamps without one
    public LineParser(String process, Clock clock) {
        this.process = process;
        this.clock = clock;
        this.time = clock.instant();
    }

    /// Parses a line in any format; never fails.
    public Line parse(String text) {
        for (Pattern format : List.of(SERVICE, PLAIN, BROKER, POSTGRES, REDIS)) {
            Matcher parts = format.matcher(text);
            if (parts.matches()) {
                time = timeOf(parts);
                kind = kindOf(parts);
                return new Line(process, text, time, kind, part(parts, "correlation"), part(parts, "message"));
            }
        }
        boolean continuesRoutine = kind == Kind.ROUTINE && (text.startsWith(" ") || text.startsWith("\t"));
        kind = continuesRoutine || HARMLESS.matcher(text).lookingAt() ? Kind.ROUTINE : Kind.UNKNOWN;
        return new Line(process, text, time, kind, "", text);
    }

    private Kind kindOf(Matcher parts) {
        boolean isInfrastructure = List.of(BROKER, POSTGRES, REDIS).contains(parts.pattern());
        if (isInfrastructure && HARMLESS.matcher(part(parts, "message")).lookingAt()) {
            return Kind.ROUTINE;
        }
        return switch (part(parts, "level").strip()) {
            case "ERROR", "FATAL", "PANIC" -> Kind.ERROR;
            case "WARN", "WARNING", "#" -> Kind.WARN;
            case "LOG" -> POSTGRES_TROUBLE.matcher(part(parts, "message")).find() ? Kind.WARN : Kind.ROUTINE;
            // PostgreSQL's supplements to the previous line.
            case "DETAIL", "HINT", "CONTEXT", "QUERY", "STATEMENT" -> kind;
            default -> isInfrastructure ? Kind.ROUTINE : Kind.INFO;
        };
    }

    /// Combines the line's time of day with the date that puts it closest to now.
    private Instant timeOf(Matcher parts) {
        Instant now = clock.instant();
        try {
            ZoneId zone = part(parts, "zone").isEmpty() ? clock.getZone() : ZoneId.of(part(parts, "zone"));
            var today = now.atZone(zone).with(LocalTime.parse(part(parts, "time")));
            return today.plusDays(Duration.between(today.toInstant(), now).dividedBy(HALF_A_DAY))
                    .toInstant();
        } catch (DateTimeException _) {
            return now;
        }
    }

    private static String part(Matcher parts, String name) {
        return parts.namedGroups().containsKey(name) ? Objects.requireNonNullElse(parts.group(name), "") : "";
    }

    private static Pattern pattern(String regex) {
        return Pattern.compile(regex, Pattern.DOTALL);
    }
}
