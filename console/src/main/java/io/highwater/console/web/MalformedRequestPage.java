package io.highwater.console.web;

import io.highwater.console.access.Operator;
import java.io.IOException;
import java.io.Writer;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ErrorReportValve;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.tomcat.ConfigurableTomcatWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.http.HttpStatusCode;
import org.springframework.stereotype.Component;

/// Renders the console's error page for a request that Tomcat refuses itself, such as one with a stray `%`.
@Component
final class MalformedRequestPage extends ErrorReportValve
        implements WebServerFactoryCustomizer<ConfigurableTomcatWebServerFactory> {
    private final ObjectProvider<Templates> templates;

    /// @param templates resolved late, because the server is created before most beans
    MalformedRequestPage(ObjectProvider<Templates> templates) {
        this.templates = templates;
    }

    @Override
    public void customize(ConfigurableTomcatWebServerFactory server) {
        server.addContextCustomizers(
                context -> context.getParent().getPipeline().addValve(this));
    }

    @Override
    protected void report(Request request, Response response, @Nullable Throwable cause) {
        if (response.getStatus() < 400 || response.getContentWritten() > 0 || !response.setErrorReported()) {
            return;
        }
        response.setContentType(Templates.HTML);
        try {
            Writer out = response.getReporter();
            if (out != null) {
                var page = ErrorPages.pageOf(HttpStatusCode.valueOf(response.getStatus()));
                templates.getObject().write("failure", Operator.of(null), page.getModel(), out);
                response.finishResponse();
            }
        } catch (IOException _) {
            // The client has gone.
        }
    }
}
