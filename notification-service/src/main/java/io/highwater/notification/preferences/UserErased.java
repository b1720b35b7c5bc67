package io.highwater.notification.preferences;

import java.util.List;

/// Within this process: whatever holds addresses or texts of the user must delete them. Published inside the
/// transaction, so a listener that throws undoes the whole erasure.
///
/// @param contacts those that the user had until now
public record UserErased(String userId, List<Contact> contacts) {}
