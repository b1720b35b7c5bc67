package io.highwater.relay;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.relay.source.RelaySettings;
import io.highwater.relay.source.Source;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.context.ConfigDataApplicationContextInitializer;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/// Tests settings from environment variables, on top of the relay's own `application.yml`.
@ExtendWith(OutputCaptureExtension.class)
class SettingsTest {
    private static final String URL = "jdbc:postgresql://db:5432/loans";

    @EnableConfigurationProperties(RelaySettings.class)
    static class Binding {}

    @ParameterizedTest
    @ValueSource(
            strings = {
                "LOANS",
                "LOAN_SERVICE",
                "LOAN-SERVICE",
                "SHOP_2",
                "MY_USER_DATABASE",
                "ORDERS_EU",
                "ORDERS_TABLE"
            })
    void aNameMayHaveSeveralWords(String name, CapturedOutput log) {
        var prefix = "HIGHWATER_RELAY_SOURCES_" + name;

        with(Map.of(prefix + "_URL", URL, prefix + "_PASSWORD", "secret", "HIGHWATER_RELAY_BROKER_PATIENCE", "1s"))
                .run(context -> assertThat(context.getBean(RelaySettings.class).enabledSources())
                        .singleElement()
                        .returns(name.toLowerCase(Locale.ROOT), Source::name)
                        .returns(URL, Source::jdbcUrl)
                        .returns("secret", Source::password));

        assertThat(log).doesNotContain("ignored");
    }

    @ParameterizedTest
    @CsvSource({"loan-service, LOAN_SERVICE", "loan-service, LOANSERVICE", "loanservice, LOAN_SERVICE", "shop_2, SHOP2"
    })
    void aVariableCompletesTheSourceOfAFile(String inFile, String name) {
        with(Map.of(
                        "HIGHWATER_RELAY_SOURCES_" + name + "_PASSWORD",
                        "secret",
                        "HIGHWATER_RELAY_SOURCES_" + name + "_PORT",
                        ""))
                .withPropertyValues("highwater.relay.sources." + inFile + ".url=" + URL)
                .run(context -> assertThat(context.getBean(RelaySettings.class).enabledSources())
                        .singleElement()
                        .returns(inFile, Source::name)
                        .returns("outbox_" + inFile.replace('-', '_'), Source::slot)
                        .returns("secret", Source::password));
    }

    @ParameterizedTest
    @ValueSource(strings = {"LOANS_URI", "LOANS_SLOT_NAME", "FEES_URI", "LOAN_SERVICE_SECRET", "ORDERS_SLOT_NAME"})
    void whatASourceDoesNotKnowIsLoggedAndChangesNothing(String name, CapturedOutput log) {
        with(Map.of("HIGHWATER_RELAY_SOURCES_LOANS_URL", URL, "HIGHWATER_RELAY_SOURCES_" + name, "hidden"))
                .run(context -> assertThat(context.getBean(RelaySettings.class).enabledSources())
                        .singleElement()
                        .returns("outbox_loans", Source::slot));

        assertThat(log)
                .contains(name.toLowerCase(Locale.ROOT).replace('_', '.'))
                .containsOnlyOnce("is ignored: a source has url")
                .doesNotContain("hidden");
    }

    @ParameterizedTest
    @CsvSource({
        "DELIVERI, highwater.relay.deliveri is ignored",
        "SOURCES_LOANS_HOST, of the source loans are ignored",
        "SOURCES_ORDERS_HOST, source orders is ignored",
        "PRODUCER_ACKS, acks is ignored",
        "PRODUCER_COMPRESION_TYPE, do not know the setting compresion.type"
    })
    void anyOtherSettingWithoutEffectIsLogged(String name, String warning, CapturedOutput log) {
        with(Map.of("HIGHWATER_RELAY_SOURCES_LOANS_URL", URL, "HIGHWATER_RELAY_" + name, "secret"))
                .run(context -> assertThat(context).hasNotFailed());

        assertThat(log).contains(warning).doesNotContain("secret");
    }

    private static ApplicationContextRunner with(Map<String, Object> variables) {
        var name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
        return new ApplicationContextRunner()
                .withInitializer(context -> {
                    context.getEnvironment()
                            .getPropertySources()
                            .replace(name, new SystemEnvironmentPropertySource(name, variables));
                    new ConfigDataApplicationContextInitializer().initialize(context);
                    new CatalogSources().postProcessEnvironment(context.getEnvironment(), new SpringApplication());
                    new SourceVariables().postProcessEnvironment(context.getEnvironment(), new SpringApplication());
                })
                .withUserConfiguration(Binding.class, SettingsCheck.class);
    }
}
