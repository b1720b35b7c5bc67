package io.highwater.features.benchmarks;

import io.highwater.broker.benchmarks.Figures;
import io.highwater.outbox.consume.TopicSettings;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.web.client.RestClient;

/// A service that runs its [Features] at their small size, and then at ten times that. After each size it times the
/// console's lists, which by then show all that the features have left behind.
///
/// Usage: `FeatureBenchmark ROUNDS [FEATURE...]`
@SpringBootApplication(proxyBeanMethods = false)
public final class FeatureBenchmark {

    private static final long SEED = Long.getLong("seed", 1);
    private static final int WARM_UP_ROUNDS = 2;
    private static final List<String> PAGES = List.of(
            "/sagas",
            "/search?q=key-1",
            "/attention",
            "/cluster/topics",
            "/cluster/groups",
            "/cluster/scheduled",
            "/cluster/topics/list/records");

    @Bean
    NewTopic unread(TopicSettings topics) {
        return topics.topic("unread");
    }

    @Bean
    NewTopic model(TopicSettings topics) {
        return topics.topic("model").configs(Map.of("retention.ms", "-1"));
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        var rounds = Integer.parseInt(arguments[0]);
        var named = Stream.of(arguments).skip(1).toList();
        var random = new Random(SEED);
        var figures = new Figures();
        try (var service = SpringApplication.run(FeatureBenchmark.class)) {
            var features = service.getBean(Features.class).all().stream()
                    .filter(feature -> named.isEmpty() || named.contains(feature.name()))
                    .toList();
            for (var scale : List.of(1, 10)) {
                for (var round = scale == 1 ? 1 - WARM_UP_ROUNDS : 1; round <= rounds; round++) {
                    var kept = round > 0 ? figures : new Figures();
                    for (var feature : features) {
                        var count = feature.size() * scale;
                        var time = feature.run().time(Item.random(count, random));
                        kept.add(round, feature.name(), count + " items: us each", time.toNanos() / 1e3 / count);
                    }
                    for (var page : PAGES) {
                        kept.add(round, "console, size " + scale, page + ": ms", millisOf(page));
                    }
                }
            }
        }
        figures.printMedians();
    }

    private static double millisOf(String page) {
        var console = RestClient.create("http://localhost:8080");
        var beganNs = System.nanoTime();
        console.get().uri(page).retrieve().body(String.class);
        return (System.nanoTime() - beganNs) / 1e6;
    }
}
