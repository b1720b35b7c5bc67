package io.highwater.runner.supervision;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Measures the CPU time of processes.
public final class ProcessorTime {
    /// Minutes, seconds and hundredths, as `ps` prints them on macOS.
    private static final Pattern TIME = Pattern.compile("(\\d+):(\\d\\d)[.,](\\d\\d)");

    private ProcessorTime() {}

    /// Returns the CPU time of a process and its descendants, or zero if it is unavailable.
    public static Duration of(ProcessHandle process) {
        var all = Stream.concat(Stream.of(process), process.descendants()).toList();
        // On macOS, the JDK reports CPU time only for its own process.
        if (System.getProperty("os.name").startsWith("Mac")) {
            return askPs(all);
        }
        return all.stream()
                .flatMap(each -> each.info().totalCpuDuration().stream())
                .reduce(Duration.ZERO, Duration::plus);
    }

    private static Duration askPs(List<ProcessHandle> processes) {
        String pids = processes.stream().map(each -> String.valueOf(each.pid())).collect(Collectors.joining(","));
        var ps = new ProcessBuilder("ps", "-o", "time=", "-p", pids).redirectErrorStream(true);
        try (var output = ps.start().getInputStream()) {
            return sum(new String(output.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException _) {
            return Duration.ZERO;
        }
    }

    static Duration sum(String outputOfPs) {
        return TIME.matcher(outputOfPs)
                .results()
                .map(time -> Duration.parse("PT%sM%s.%sS".formatted(time.group(1), time.group(2), time.group(3))))
                .reduce(Duration.ZERO, Duration::plus);
    }
}
