package io.highwater.examples.library;

import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.validation.constraints.Min;
import java.util.List;

/// A title, with the copies that are on the shelf.
@Entity
class Book {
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

    void note(String reader) {
        readers.add(reader);
    }
}
