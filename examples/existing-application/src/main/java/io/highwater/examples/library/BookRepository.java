package io.highwater.examples.library;

import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.ResponseStatus;

/// Stores and finds books.
interface BookRepository extends JpaRepository<Book, Long> {
    default Book existing(long id) {
        return findById(id).orElseThrow(NoSuchBookException::new);
    }

    /// Results in a 404 response, through the application's existing error handling.
    @ResponseStatus(HttpStatus.NOT_FOUND)
    final class NoSuchBookException extends RuntimeException {}
}
