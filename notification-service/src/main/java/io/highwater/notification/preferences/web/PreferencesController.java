package io.highwater.notification.preferences.web;

import io.highwater.notification.channel.ProviderGateway;
import io.highwater.notification.mode.WorkerMode;
import io.highwater.notification.preferences.PreferenceService;
import io.highwater.notification.preferences.Preferences;
import io.highwater.notification.preferences.VersionConflictException;
import io.highwater.notification.template.TemplateRenderer;
import io.highwater.outbox.erasure.Erasure;
import io.highwater.outbox.web.EntityTags;
import io.highwater.outbox.web.UserId;
import io.highwater.outbox.web.Violations;
import io.highwater.rest.Caller;
import jakarta.validation.Valid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.validation.Errors;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// Reads, changes and erases a user's preferences.
@WorkerMode
@RestController
@RequestMapping("/users/{userId}/preferences")
class PreferencesController {
    private static final Logger LOG = LoggerFactory.getLogger(PreferencesController.class);

    private final PreferenceService preferences;
    private final TemplateRenderer templates;
    private final ProviderGateway providers;
    private final Erasure erasure;

    PreferencesController(
            PreferenceService preferences, TemplateRenderer templates, ProviderGateway providers, Erasure erasure) {
        this.preferences = preferences;
        this.templates = templates;
        this.providers = providers;
        this.erasure = erasure;
    }

    @GetMapping
    ResponseEntity<PreferencesBody> get(@PathVariable @UserId String userId) {
        return answer(preferences.refresh(Caller.current().own(userId)));
    }

    @PutMapping
    ResponseEntity<PreferencesBody> put(
            @PathVariable @UserId String userId,
            @Valid @RequestBody PreferencesBody body,
            Errors errors,
            @RequestHeader(name = "If-Match", defaultValue = "") String ifMatch) {
        Caller.current().own(userId);
        var choices = new ChoicesReader(templates.events(), templates.languages(), providers)
                .read(body, Violations.of(errors));
        try {
            return answer(
                    preferences.change(userId, choices, version -> EntityTags.allow(ifMatch, String.valueOf(version))));
        } catch (VersionConflictException _) {
            throw EntityTags.refusal(ifMatch);
        }
    }

    /// Erases the user's contact data and messages, and then their outbox rows and dead letters.
    @DeleteMapping
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void erase(
            @PathVariable @UserId String userId, @RequestHeader(name = "If-Match", defaultValue = "") String ifMatch) {
        try {
            preferences.erase(
                    Caller.current().own(userId), version -> EntityTags.allow(ifMatch, String.valueOf(version)));
        } catch (VersionConflictException _) {
            throw EntityTags.refusal(ifMatch);
        }
        if (!erasure.erase(userId).isComplete()) {
            LOG.warn("the outbox or a dead letter still has the id {}, though no address: repeat its erasure", userId);
        }
        LOG.info("erased the contact data and messages of {}, as {} asked", userId, Caller.name("a client"));
    }

    private static ResponseEntity<PreferencesBody> answer(Preferences preferences) {
        return ResponseEntity.ok().eTag(String.valueOf(preferences.version())).body(PreferencesBody.of(preferences));
    }
}
