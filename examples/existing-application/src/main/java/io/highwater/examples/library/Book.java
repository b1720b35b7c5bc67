package io.highwater.examples.library;

import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.validation.constraints.Min;
import java.util.List;
import org.springframework.data.domain.AbstractAggregateRoot;

/// A book title, with the number of available copies.
@Entity
class Book extends AbstractAggregateRoot<Book> {
    @Id
    private long id;

    @Min(0)
    private int copies;

    @ElementCollection
    private List<String> readers;

    protected Book() {}

    List<String> readers() {
        return List.copyOf(readers);
    }

    /// Lends a copy and returns the number left. A negative number fails validation at commit.
    int lend() {
        return --copies;
    }

    void takeBack(String reader) {
        copies++;
        registerEvent(new BookReturned(id, reader));
    }

    void note(String reader) {
        readers.add(reader);
    }
}
