package io.highwater.console.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.console.kafka.Cluster;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

class BrokersTemplateTest {
    private static final long GIB = 1L << 30;

    @Test
    void onlyADiskWithLittleSpaceGetsAWarning() throws Exception {
        var disks =
                List.of(new Cluster.Disk(1, "/large", 20 * GIB, 1_000 * GIB), new Cluster.Disk(1, "/small", 0, GIB));
        var cluster =
                new Cluster("id", List.of(new Cluster.Broker(1, "host:9092", null, 0, 0, 0, disks)), 0, 0, List.of());
        var model =
                Map.of("cluster", Map.of("content", cluster, "problem", ""), "controller", Map.of("content", "node 1"));
        var response = new MockHttpServletResponse();

        new Templates(List.of())
                .resolveViewName("cluster/brokers/list", Locale.ROOT)
                .render(model, new MockHttpServletRequest(), response);

        assertThat(response.getContentAsString())
                .containsOnlyOnce("is running out of space")
                .contains("/small", "20 GiB, 0 B")
                .doesNotContain("/large");
    }
}
