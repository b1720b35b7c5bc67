package io.highwater.console.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.samskivert.mustache.Mustache;
import com.samskivert.mustache.Template;
import io.highwater.catalog.ServiceCatalog;
import io.highwater.console.access.Operator;
import java.io.IOException;
import java.io.StringReader;
import java.io.Writer;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.View;
import org.springframework.web.servlet.ViewResolver;
import org.springframework.web.servlet.view.RedirectView;

/// Renders the Mustache templates in `templates/`. Every value is escaped. Null, "" and 0 count as false.
@Component("viewResolver")
final class Templates implements ViewResolver, Ordered {
    static final String HTML = "text/html;charset=UTF-8";
    private static final String REDIRECT = "redirect:";
    private static final String SLOT = "slot/";

    private final Map<String, Template> compiled = new ConcurrentHashMap<>();
    private final Mustache.Compiler compiler = Mustache.compiler()
            .nullValue("")
            .emptyStringIsFalse(true)
            .zeroIsFalse(true)
            .withFormatter(Formats::text)
            .withLoader(name -> new StringReader(read(name)));
    private final List<PageExtension> extensions;

    Templates(List<PageExtension> extensions) {
        this.extensions = extensions;
    }

    private static String read(String name) throws IOException {
        var resources = new PathMatchingResourcePatternResolver(Templates.class.getClassLoader());
        if (!name.startsWith(SLOT)) {
            return resources
                    .getResource("classpath:templates/" + name + ".html")
                    .getContentAsString(UTF_8);
        }
        var parts = new StringBuilder();
        for (Resource part :
                resources.getResources("classpath*:templates/*/slots/" + name.substring(SLOT.length()) + ".html")) {
            parts.append(part.getContentAsString(UTF_8));
        }
        return parts.toString();
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public View resolveViewName(String name, Locale locale) {
        if (name.startsWith(REDIRECT)) {
            var redirect = new RedirectView(name.substring(REDIRECT.length()));
            redirect.setStatusCode(HttpStatus.SEE_OTHER);
            redirect.setExposeModelAttributes(false);
            return redirect;
        }
        return (model, request, response) -> {
            var values = new HashMap<String, @Nullable Object>();
            values.put("query", Objects.toString(request.getQueryString(), "").replaceAll("(^|&)page=[^&]*", ""));
            if (model != null) {
                values.putAll(model);
            }
            response.setContentType(HTML);
            response.setHeader(HttpHeaders.CACHE_CONTROL, "no-store");
            write(name, Operator.of(request.getUserPrincipal()), values, response.getWriter());
        };
    }

    void write(String name, Operator operator, Map<String, ?> model, Writer out) {
        var values = new HashMap<String, @Nullable Object>(Formats.LAMBDAS);
        values.put("operator", operator);
        values.put("formId", UUID.randomUUID());
        values.put("hasRelay", ServiceCatalog.current().has(ServiceCatalog.RELAY));
        extensions.forEach(extension -> values.putAll(extension.values(name, operator, model)));
        // Navigation flags: the template "cluster/topics" gets "in-cluster" and "in-topics".
        Stream.of(name.split("/")).forEach(part -> values.put("in-" + part, true));
        values.putAll(model);
        compiled.computeIfAbsent(name, compiler::loadTemplate).execute(values, out);
    }
}
