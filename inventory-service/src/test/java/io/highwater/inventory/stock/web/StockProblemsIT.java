package io.highwater.inventory.stock.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.testing.TestDatabase;
import java.util.ArrayList;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.client.RestClient;
import tools.jackson.databind.json.JsonMapper;

/// Tests that each invalid request gets a problem response that names the field.
@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT, properties = "highwater.bootstrap-servers=localhost:1")
@Tag("full")
class StockProblemsIT {
    static {
        TestDatabase.useForServices();
    }

    @LocalServerPort
    private int port;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        GET | /stock/nothing            | ""                       | 404 | sku
        GET | /stock?limit=0            | ""                       | 400 | limit
        GET | /stock?limit=10001        | ""                       | 400 | limit
        GET | /stock/a%20b              | ""                       | 400 | sku
        PUT | /stock/a%20b              | {"onHand": 1}            | 400 | sku
        GET | /stock?after=a+b&limit=0  | ""                       | 400 | sku
        PUT | /stock/a%20b              | {}                       | 400 | onHand
        PUT | /stock/book               | {}                       | 400 | onHand
        PUT | /stock/book               | {"onHand": -1}           | 400 | onHand
        PUT | /stock/book               | {"onHand": "1"}          | 400 | onHand
        PUT | /stock/book               | {"onHand": 1.5}          | 400 | onHand
        PUT | /stock/book               | {"onHand": 99999999999}  | 400 | onHand
        PUT | /stock/book               | {"onhand": 1}            | 400 | onhand
        GET | /reservations/not-an-id   | ""                       | 400 | orderId
        GET | /reservations/00000000-0000-7000-8000-000000000000 | "" | 404 | orderId
        """)
    void theFieldAtFaultIsNamed(String method, String path, String body, int status, String field) {
        var response = RestClient.create()
                .method(HttpMethod.valueOf(method))
                .uri(java.net.URI.create("http://localhost:" + port + path))
                .contentType(MediaType.APPLICATION_JSON)
                .body(body)
                .retrieve()
                .onStatus(_ -> true, (_, _) -> {})
                .toEntity(String.class);

        assertThat(response.getStatusCode().value()).isEqualTo(status);
        assertThat(response.getHeaders().getContentType()).isEqualTo(MediaType.APPLICATION_PROBLEM_JSON);
        var problem = JsonMapper.shared().readTree(response.getBody());
        assertThat(problem.at("/violations/0/field").asString()).isEqualTo(field);
        assertThat(problem.at("/violations/0/reason").asString()).isNotEmpty();
    }

    @Test
    void theStockIsReadInPages() {
        var names = new ArrayList<String>();
        var next = Optional.of("/stock?limit=2");
        while (next.isPresent()) {
            var page = RestClient.create()
                    .get()
                    .uri(java.net.URI.create("http://localhost:" + port + next.get()))
                    .retrieve()
                    .toEntity(String.class);
            var items = JsonMapper.shared().readTree(page.getBody());
            assertThat(items.size()).isLessThanOrEqualTo(2);
            items.forEach(item -> names.add(item.get("sku").asString()));
            next = Optional.ofNullable(page.getHeaders().getFirst("Link"))
                    .map(link -> link.substring(1, link.indexOf('>')));
        }

        assertThat(names).doesNotHaveDuplicates().contains("book", "lamp", "last-one");
    }

    @Test
    void aCountOfWhatHasChangedSinceIsRefused() {
        var uri = java.net.URI.create("http://localhost:" + port + "/stock/counted");
        var first = count(uri, 5, "*");
        var created = count(uri, 5, "");
        var read = RestClient.create().get().uri(uri).retrieve().toBodilessEntity();
        var tag = String.valueOf(read.getHeaders().getETag());

        assertThat(first.getStatusCode().value())
                .as("nothing is there to match")
                .isEqualTo(412);
        assertThat(created.getHeaders().getETag()).isEqualTo(tag);
        assertThat(count(uri, 6, tag).getStatusCode().value()).isEqualTo(200);
        var late = count(uri, 7, tag);
        assertThat(late.getStatusCode().value()).isEqualTo(412);
        assertThat(JsonMapper.shared()
                        .readTree(late.getBody())
                        .at("/violations/0/field")
                        .asString())
                .isEqualTo("If-Match");
        assertThat(RestClient.create().get().uri(uri).retrieve().body(String.class))
                .contains("\"onHand\":6");
    }

    private static ResponseEntity<String> count(java.net.URI uri, int onHand, String ifMatch) {
        return RestClient.create()
                .put()
                .uri(uri)
                .headers(headers -> {
                    if (!ifMatch.isEmpty()) {
                        headers.set("If-Match", ifMatch);
                    }
                })
                .contentType(MediaType.APPLICATION_JSON)
                .body("{\"onHand\": %s}".formatted(onHand))
                .retrieve()
                .onStatus(_ -> true, (_, _) -> {})
                .toEntity(String.class);
    }
}
