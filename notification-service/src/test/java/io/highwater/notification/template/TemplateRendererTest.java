package io.highwater.notification.template;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.contracts.orders.OrderPlaced;
import io.highwater.contracts.orders.OrderRejected;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TemplateRendererTest {
    private static final UUID ORDER = new UUID(0, 7);

    @TempDir
    private Path own;

    @ParameterizedTest
    @CsvSource({
        "OUT_OF_STOCK, out of stock, ausverkauft",
        "CREDIT_EXCEEDED, payment was declined, Zahlung wurde nicht angenommen",
        "TIMED_OUT, in time, nicht rechtzeitig",
        "CANCELLED, cancelled, storniert",
        "SOMETHING_NEW, cannot carry it out, nicht ausführen",
    })
    void aRejectionIsWordedByItsReasonAndKeepsTheDetailInside(String reason, String english, String german) {
        var rejected = new OrderRejected(ORDER, "alice", reason, "fraud suspected by olga", Instant.EPOCH);

        assertThat(bundled().render(rejected, "en").body()).contains(english).doesNotContain("olga");
        assertThat(bundled().render(rejected, "de").body()).contains(german).doesNotContain("olga");
    }

    @Test
    void ownTextsWinAndWhatALanguageLacksIsSaidInEnglish() throws IOException {
        Files.writeString(own.resolve("en.properties"), "OrderPlaced.subject=Thanks!");
        Files.writeString(own.resolve("fr.properties"), "\uFEFFOrderPlaced.body={total} à payer, $1 \\\\ {orderId}");
        var templates = new TemplateRenderer(TemplateLoader.read(new TemplateSettings(own)));

        assertThat(templates.languages().all()).containsExactly("de", "en", "fr");
        assertThat(templates.render(placed(), "fr"))
                .isEqualTo(new MessageText("Thanks!", "19.99 à payer, $1 \\ " + ORDER, "fr"));
    }

    @Test
    void aFileInAnotherEncodingIsRefusedByName() throws IOException {
        Files.writeString(own.resolve("fr.properties"), "OrderPlaced.body=à payer", StandardCharsets.ISO_8859_1);

        assertThatThrownBy(() -> TemplateLoader.read(new TemplateSettings(own)))
                .hasMessageContainingAll("fr.properties", "UTF-8");
    }

    @Test
    void aTextThatNamesAFieldItsEventDoesNotHaveIsRefusedAtTheStart() throws IOException {
        Files.writeString(own.resolve("de.properties"), "OrderPlaced.body={trackingNumber}");

        assertThatThrownBy(() -> new TemplateRenderer(TemplateLoader.read(new TemplateSettings(own))))
                .hasMessageContaining("OrderPlaced.body (de) names {trackingNumber}");
    }

    private static TemplateRenderer bundled() {
        return new TemplateRenderer(TemplateLoader.read(new TemplateSettings(null)));
    }

    private static OrderPlaced placed() {
        return new OrderPlaced(ORDER, "alice", List.of(), 1999, Instant.EPOCH);
    }
}
