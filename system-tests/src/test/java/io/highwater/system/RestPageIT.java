package io.highwater.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.runner.shop.ShopServices;
import io.highwater.runner.topology.Ports;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Checks that `docs/rest.md` matches the running services' OpenAPI descriptions. `-Drest.page=write` rewrites it.
@ExtendWith(PlatformLifecycle.class)
@Tag("full")
class RestPageIT {
    private static final Path ROOT = Path.of(System.getProperty("repository.root"));
    private static final Path PAGE = ROOT.resolve("docs/rest.md");
    private static final List<String> SERVICES = List.of(
            ShopServices.ORDER,
            ShopServices.INVENTORY,
            ShopServices.PAYMENT,
            ShopServices.SAGA,
            ShopServices.NOTIFICATION);

    @Test
    void thePageSaysWhatTheServicesDescribe() throws IOException {
        var page = new RestPage();
        for (String service : SERVICES) {
            page.add(
                    service,
                    Ports.of(0, Map.of()).of(service),
                    description(service),
                    RouteAccess.of(ROOT.resolve(service)));
        }
        if ("write".equals(System.getProperty("rest.page"))) {
            Files.writeString(PAGE, page.text());
        }

        assertThat(PAGE)
                .as("docs/rest.md is generated; its first lines say how")
                .hasContent(page.text());
    }

    private static JsonNode description(String service) throws IOException {
        int port = Platform.running().directory().ports().of(service);
        try (var json =
                URI.create("http://127.0.0.1:" + port + "/v3/api-docs").toURL().openStream()) {
            return JsonMapper.shared().readTree(json);
        }
    }
}
