package io.highwater.examples.library;

import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.validation.constraints.Min;
import java.util.List;
import org.springframework.data.domain.AbstractAggregateRoot;

/// A title, with the copies that are on the shelf.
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

    /// Returns the copies that are left. Less than none is refused at the commit.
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
