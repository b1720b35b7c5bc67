package io.highwater.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.yaml.snakeyaml.Yaml;

/// The platform's alert rules, evaluated by Prometheus's `promtool`. Its clock is simulated, so no test waits for the
/// `for` of a rule.
final class AlertRules {
    static final Path FOLDER = Path.of(System.getProperty("repository.root"), "infrastructure/prometheus");

    private static final Path RULES = FOLDER.resolve("alerts.yml");
    private static final Pattern SAMPLE = Pattern.compile("(?m)^(\\w+)(?:\\{(.*?),?})? (\\S+)$");

    /// Simulated time before the change, longer than the rules' one-hour range.
    private static final int MINUTES_BEFORE = 70;

    /// Simulated time after the change, longer than the `for` of any rule.
    private static final int MINUTES_AFTER = 5;

    private AlertRules() {}

    /// Asserts which alerts fire for a link after a single, lasting change of [Witnesses#metrics].
    static void assertLinkAlerts(
            Map<String, Optional<String>> before, Map<String, Optional<String>> after, String link, String alert)
            throws IOException, InterruptedException {
        var expectation = Map.of(
                "expr",
                "group by (link, alertname) (ALERTS{alertstate='firing', link!=''})",
                "eval_time",
                MINUTES_BEFORE + MINUTES_AFTER + "m",
                "exp_samples",
                List.of(Map.of("labels", "{link='%s', alertname='%s'}".formatted(link, alert), "value", 1)));
        var test = Map.of(
                "interval", "1m",
                "input_series", series(samples(before), samples(after)),
                "promql_expr_test", List.of(expectation));
        var file = Files.createTempFile("alerts", ".yml");
        try {
            Files.writeString(
                    file,
                    new Yaml()
                            .dump(Map.of(
                                    "rule_files", List.of(RULES.toRealPath().toString()),
                                    "evaluation_interval", "30s",
                                    "tests", List.of(test))));
            assertPass(file);
        } finally {
            Files.delete(file);
        }
    }

    static void assertPass(Path tests) throws IOException, InterruptedException {
        var promtool = new ProcessBuilder("promtool", "test", "rules", tests.toString())
                .redirectErrorStream(true)
                .start();
        var output = new String(promtool.getInputStream().readAllBytes(), UTF_8);
        assertThat(promtool.waitFor()).as(output).isZero();
    }

    private static List<Map<String, String>> series(Map<String, String> before, Map<String, String> after) {
        var names = new TreeSet<>(before.keySet());
        names.addAll(after.keySet());
        var series = new ArrayList<Map<String, String>>();
        for (String name : names) {
            var first = (before.getOrDefault(name, "_") + " ").repeat(MINUTES_BEFORE);
            var then = (after.getOrDefault(name, "stale") + " ").repeat(MINUTES_AFTER + 1);
            series.add(Map.of("series", name, "values", (first + then).strip()));
        }
        return series;
    }

    /// Returns the samples of the metrics that the rules use, with the labels that `prometheus.yml` adds.
    private static Map<String, String> samples(Map<String, Optional<String>> pages) throws IOException {
        var rules = Files.readString(RULES);
        var samples = new TreeMap<String, String>();
        pages.forEach((process, page) -> {
            var target = "job=\"%s\",service=\"%s\""
                    .formatted(Witnesses.SERVICES.contains(process) ? "services" : "broker", process);
            samples.put("up{%s}".formatted(target), page.isPresent() ? "1" : "0");
            SAMPLE.matcher(page.orElse(""))
                    .results()
                    .filter(sample -> rules.contains(sample.group(1)))
                    .forEach(sample -> samples.put(
                            "%s{%s}"
                                    .formatted(
                                            sample.group(1),
                                            String.join(
                                                    ",",
                                                    Stream.concat(Stream.of(target), Stream.ofNullable(sample.group(2)))
                                                            .toList())),
                            sample.group(3)));
        });
        return samples;
    }
}
