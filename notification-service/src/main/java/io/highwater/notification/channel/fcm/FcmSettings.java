package io.highwater.notification.channel.fcm;

import java.net.URI;
import java.nio.file.Path;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// Firebase settings under `highwater.notification.channels.fcm`. Setting them replaces the fake push provider.
///
/// @param baseUrl the API's URL; override it for an emulator
/// @param serviceAccount the JSON key file of a service account that may send messages
public record FcmSettings(
        @DefaultValue("https://fcm.googleapis.com") URI baseUrl, Path serviceAccount) {}
