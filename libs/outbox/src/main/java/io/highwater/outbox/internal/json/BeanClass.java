package io.highwater.outbox.internal.json;

import java.util.List;

/// How Jackson maps the fields of an application's class.
///
/// @param unread the fields that nothing in the JSON can set
/// @param unwritten the fields that nothing in the JSON can come from
/// @param isWrittenAsBean false if the class has its own serializer or a `@JsonValue`
/// @param isCustomized whether an annotation or the mapper's inclusion may change how a value is written or read
public record BeanClass(
        List<BeanField> fields,
        List<BeanProperty> properties,
        List<BeanField> unread,
        List<BeanField> unwritten,
        boolean isWrittenAsBean,
        boolean isCustomized) {}
