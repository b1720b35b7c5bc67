package io.highwater.outbox.web;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UserIdsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "alice",
                "auth0|5f7c8ec7c33c6c004bbafe82",
                "google-oauth2|103547991597142817347",
                "samlp|shop|qFz/2+aB==",
                "anna.mueller+shop@example.com",
                "o'neil@example.com",
                "j\u00fcrgen@m\u00fcller.example",
                "us-east-1:9f0a4a5e-0000-4000-8000-000000000000",
                "f:1b2c:anna"
            })
    void idsOfLoginProvidersAreTaken(String id) {
        assertThat(UserIds.violationOf(id)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a b", "a\nb", "a\"b", "a\u200bb", "<a>", "a\u0000"})
    void whatBreaksALogLineOrCannotBeSeenIsNot(String id) {
        assertThat(UserIds.violationOf(id)).isPresent();
    }

    @Test
    void anIdHas128CharactersAtMost() {
        assertThat(UserIds.violationOf("x".repeat(128))).isEmpty();
        assertThat(UserIds.violationOf("x".repeat(129))).isPresent();
    }

    @Test
    void aPlusThatIsNotEncodedInAQueryIsMeant() {
        assertThat(UserIds.validInQuery("anna shop@example.com")).isEqualTo("anna+shop@example.com");
    }
}
