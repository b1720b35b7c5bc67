package io.highwater.insights;

import java.util.Locale;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;

@SpringBootApplication
@ConfigurationPropertiesScan
public class InsightsApplication {
    public static void main(String[] arguments) {
        // Kafka Streams formats its node names with the locale's digits, and then rejects Arabic ones.
        Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
        SpringApplication.run(InsightsApplication.class, arguments);
    }
}
