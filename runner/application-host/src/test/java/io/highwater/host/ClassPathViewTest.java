package io.highwater.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.Counter;
import java.sql.Driver;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;

class ClassPathViewTest {
    private final ClassPathView view = new ClassPathView(
            getClass().getClassLoader(),
            SpringApplication.class.getProtectionDomain().getCodeSource().getLocation());

    @Test
    void ownClassesAndThoseOfTheJdkAreTheCommonOnes() throws ClassNotFoundException {
        assertThat(view.loadClass(SpringApplication.class.getName())).isSameAs(SpringApplication.class);
        assertThat(view.loadClass("java.sql.Driver")).isSameAs(Driver.class);
    }

    @Test
    void classesOfOthersAreMissingAlsoWhenNestedAndLoaded() {
        for (var foreign : List.of(Counter.class, Counter.Builder.class)) {
            assertThatThrownBy(() -> view.loadClass(foreign.getName())).isInstanceOf(ClassNotFoundException.class);
        }
    }

    @Test
    void ofResourcesWithOneNameOnlyTheOwnIsFound() {
        assertThat(view.getParent().resources("META-INF/spring.factories")).hasSizeGreaterThan(1);
        assertThat(view.resources("META-INF/spring.factories")).hasSize(1);
    }
}
