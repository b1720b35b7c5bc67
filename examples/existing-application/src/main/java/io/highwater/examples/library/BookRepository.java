package io.highwater.examples.library;

import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.ResponseStatus;

/// Stores and finds books.
interface BookRepository extends JpaRepository<Book, Long> {
    default Book existing(long id) {
        return findById(id).orElseThrow(NoSuchBookException::new);
    }

    /// The application's own way to answer 404.
    @ResponseStatus(HttpStatus.NOT_FOUND)
    final class NoSuchBookException extends RuntimeException {}
}
