package io.highwater.insights;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;

@SpringBootApplication
@ConfigurationPropertiesScan
public class InsightsApplication {
    public static void main(String[] arguments) {
        SpringApplication.run(InsightsApplication.class, arguments);
    }
}
