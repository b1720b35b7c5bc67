package io.highwater.insights;

import java.util.Locale;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;

@SpringBootApplication
@ConfigurationPropertiesScan
public class InsightsApplication {
    public static void main(String[] arguments) {
        // Kafka Streams numbers its nodes in the digits of the locale, and then refuses Arabic ones.
        Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
        SpringApplication.run(InsightsApplication.class, arguments);
    }
}
