package io.highwater.console.web;

import io.highwater.console.access.Operator;
import java.util.Map;

/// Extends the console's pages without their depending on the extension. A template declares a slot with
/// `{{>slot/NAME}}`, and every `templates/FOLDER/slots/NAME.html` is inserted there.
public interface PageExtension {
    /// Returns the model values that this extension's slots need in the given template.
    ///
    /// @param model the values of the page's controller
    Map<String, Object> values(String template, Operator operator, Map<String, ?> model);
}
