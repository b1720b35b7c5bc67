package io.highwater.relay.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.relay.CatalogSources;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.io.ClassPathResource;
import org.springframework.mock.env.MockEnvironment;

class RelaySettingsTest {
    @Test
    void aSourceIsItsNameUnlessItSaysMore() {
        var sources = bind(Map.of(
                        "highwater.relay.host",
                        "db",
                        "highwater.relay.port",
                        "5433",
                        "highwater.relay.sources.shop.database",
                        "shop"))
                .enabledSources();

        assertThat(sources)
                .containsExactly(new Source(
                        "shop",
                        "db",
                        5433,
                        "shop",
                        "relay",
                        "relay",
                        Map.of(),
                        "outbox_shop",
                        "outbox",
                        "public.outbox_event"));
    }

    @Test
    void theSourcesShareASmallHeap() {
        var settings = bind(Map.of(
                "highwater.relay.sources.shop.database",
                "shop",
                "highwater.relay.sources.returns.database",
                "returns"));

        assertThat(settings.queueBytes(96 << 20)).isEqualTo(4 << 20);
        assertThat(settings.queueBytes(1 << 30)).isEqualTo(8 << 20);
    }

    @Test
    void aSourceMaySayEverything() {
        var sources = bind(Map.of(
                        "highwater.relay.sources.shop.host", "other",
                        "highwater.relay.sources.shop.port", "1",
                        "highwater.relay.sources.shop.database", "d",
                        "highwater.relay.sources.shop.user", "u",
                        "highwater.relay.sources.shop.password", "p",
                        "highwater.relay.sources.shop.slot", "s",
                        "highwater.relay.sources.shop.publication", "pub",
                        "highwater.relay.sources.shop.table", "x.y"))
                .enabledSources();

        assertThat(sources).containsExactly(new Source("shop", "other", 1, "d", "u", "p", Map.of(), "s", "pub", "x.y"));
    }

    @Test
    void aSourceCanBeSwitchedOff() {
        var settings = bind(Map.of("highwater.relay.sources.shop.enabled", "false"));

        assertThat(settings.enabledSources()).isEmpty();
    }

    @Test
    void aNameThatPostgresCannotUseForASlotIsRefused() {
        assertThatThrownBy(() -> bind(Map.of("highwater.relay.sources.my-shop.slot", "outbox_my-shop")))
                .rootCause()
                .hasMessageContaining("highwater.relay.sources.my-shop.slot")
                .hasMessageContaining("outbox_my-shop");
    }

    @Test
    void aSourceWithoutUrlIsReadBesideTheShop() throws IOException {
        var sources = withDefaults(Map.of("highwater.relay.sources.loyalty.database", "loyalty"));

        assertThat(sources)
                .extracting(Source::name)
                .containsSubsequence("inventory", "loyalty", "notifications", "orders", "payments", "sagas")
                .isSubsetOf(Stream.concat(ServiceCatalog.current().databases().stream(), Stream.of("loyalty"))
                        .toList());
    }

    @Test
    void aConfigurationThatReplacesTheRelaysOwnHasNoSourceOfTheShop() {
        var environment = new MockEnvironment();

        new CatalogSources().postProcessEnvironment(environment, new SpringApplication());

        assertThat(Binder.get(environment)
                        .bindOrCreate("highwater.relay", RelaySettings.class)
                        .sources())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"library", "orders"})
    void aSourceWithUrlReplacesTheShop(String name) throws IOException {
        var url = "jdbc:postgresql://db/books?sslmode=require&password=a%26b";

        var sources = withDefaults(Map.of("highwater.relay.sources." + name + ".url", url));

        var driver = Map.of("sslmode", "require");
        assertThat(sources)
                .containsExactly(new Source(
                        name,
                        "db",
                        5432,
                        "books",
                        "relay",
                        "a&b",
                        driver,
                        "outbox_" + name,
                        "outbox",
                        "public.outbox_event"));
    }

    @Test
    void aSourceOfTheShopCanBeEnabledBesideOneWithUrl() throws IOException {
        var sources = withDefaults(Map.of(
                "highwater.relay.sources.library.url", "jdbc:postgresql://db/library",
                "highwater.relay.sources.orders.enabled", "true"));

        assertThat(sources).extracting(Source::name).containsExactly("library", "orders");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "postgres://u:secret@db/library",
                "jdbc:postgresql://u:secret@db/library",
                "jdbc:postgresql://a,b/library",
                "jdbc:postgresql://db:x/library",
                "jdbc:postgresql://db"
            })
    void anUnusableUrlIsRefusedAndNotPrinted(String url) {
        assertThatThrownBy(() -> bind(Map.of("highwater.relay.sources.library.url", url)))
                .rootCause()
                .hasMessage("highwater.relay.sources.library.url must be jdbc:postgresql://host:port/database, with one"
                        + " host");
    }

    @Test
    void aBuiltInSourceCanBeSetUnderTheNameOfItsService() {
        var binder = new Binder(
                new MapConfigurationPropertySource(Map.of("highwater.relay.sources.gift-cards.password", "secret")),
                new MapConfigurationPropertySource(Map.of("highwater.relay.sources.gift_cards.built-in", "true")));

        assertThat(binder.bindOrCreate("highwater.relay", RelaySettings.class).enabledSources())
                .singleElement()
                .returns("gift_cards", Source::name)
                .returns("secret", Source::password);
    }

    @Test
    void thePasswordIsNotPrinted() {
        var source = new Source("shop", "db", 1, "d", "u", "secret", Map.of(), "s", "pub", "x.y");

        assertThat(source.toString()).doesNotContain("secret");
    }

    /// Binds the properties on top of the relay's own `application.yml`.
    private static List<Source> withDefaults(Map<String, String> properties) throws IOException {
        var environment = new MockEnvironment();
        properties.forEach(environment::setProperty);
        new YamlPropertySourceLoader()
                .load("defaults", new ClassPathResource("application.yml"))
                .forEach(environment.getPropertySources()::addLast);
        new CatalogSources().postProcessEnvironment(environment, new SpringApplication());
        return Binder.get(environment)
                .bindOrCreate("highwater.relay", RelaySettings.class)
                .enabledSources();
    }

    private static RelaySettings bind(Map<String, String> properties) {
        return new Binder(new MapConfigurationPropertySource(properties))
                .bindOrCreate("highwater.relay", RelaySettings.class);
    }
}
