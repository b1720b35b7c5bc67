package io.highwater.runner.shop.reconcile;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.sort.IteratingSorter;
import com.fasterxml.sort.SortConfig;
import com.fasterxml.sort.std.RawTextLineReader;
import com.fasterxml.sort.std.RawTextLineWriter;
import io.highwater.ledger.Entry;
import io.highwater.ledger.LedgerJson;
import io.highwater.ledger.LedgerType;
import io.highwater.runner.shop.reconcile.rules.Evidence;
import io.highwater.runner.shop.reconcile.rules.LogRecord;
import io.highwater.runner.shop.reconcile.rules.Movement;
import io.highwater.runner.shop.reconcile.rules.Setting;
import io.highwater.runner.shop.reconcile.rules.Subject;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Joins log records and ledger entries by subject with an external sort, in constant memory. Callers first add
/// everything, then sort, then read. Not thread-safe.
///
/// Each line has the subject's kind and key, a sequence number for the insertion order, the source, and the JSON.
final class EvidenceFile implements AutoCloseable {
    private static final long SORT_BYTES = 16L << 20;
    private static final String RECORD = "record";
    private static final String MOVEMENT = "movement";
    private static final String SETTING = "setting";

    private final TempFolder folder = new TempFolder();
    private final Path unsorted = folder.newFile();
    private final Writer writer = new BufferedWriter(new OutputStreamWriter(Files.newOutputStream(unsorted), UTF_8));
    private final IteratingSorter<byte[]> sorter = new IteratingSorter<>(
            new SortConfig()
                    .withMaxMemoryUsage(SORT_BYTES)
                    .withTempFileProvider(() -> folder.newFile().toFile()),
            RawTextLineReader.factory(),
            RawTextLineWriter.factory(),
            Arrays::compareUnsigned);
    private long lineCount;
    private Iterator<byte[]> sorted = Collections.emptyIterator();
    private @Nullable Line next;

    private record Line(Subject subject, String source, String json) {
        <T> T as(Class<T> type) {
            return LedgerJson.MAPPER.readValue(json, type);
        }
    }

    EvidenceFile() throws IOException {}

    void add(Subject subject, LogRecord record) {
        write(subject, RECORD, record);
    }

    void add(Subject subject, Movement movement) {
        write(subject, MOVEMENT, movement);
    }

    void add(Subject subject, Setting setting) {
        write(subject, SETTING, setting);
    }

    void add(Subject subject, LedgerType<?, ?> ledger, Entry entry) {
        write(subject, ledger.name(), entry);
    }

    void sort() throws IOException {
        writer.close();
        try (var in = Files.newInputStream(unsorted)) {
            sorted = sorter.sort(new RawTextLineReader(in));
        }
        Files.delete(unsorted);
        next = readLine();
    }

    /// Returns the next subject's evidence. Of duplicate messages, only the first is kept.
    Optional<Evidence> next() {
        if (next == null) {
            return Optional.empty();
        }
        var subject = next.subject();
        var records = new LinkedHashMap<UUID, LogRecord>();
        var movements = new LinkedHashSet<Movement>();
        var settings = new LinkedHashMap<UUID, Setting>();
        var entries = new HashMap<LedgerType<?, ?>, Entry>();
        for (; next != null && next.subject().equals(subject); next = readLine()) {
            switch (next.source()) {
                case RECORD -> {
                    var record = next.as(LogRecord.class);
                    records.putIfAbsent(record.message().id(), record);
                }
                case MOVEMENT -> movements.add(next.as(Movement.class));
                case SETTING -> {
                    var setting = next.as(Setting.class);
                    settings.putIfAbsent(setting.id(), setting);
                }
                default -> {
                    var ledger = LedgerType.named(next.source()).orElseThrow();
                    entries.put(ledger, next.as(ledger.entry()));
                }
            }
        }
        return Optional.of(new Evidence(
                subject,
                List.copyOf(records.values()),
                List.copyOf(movements),
                List.copyOf(settings.values()),
                entries));
    }

    @Override
    public void close() throws IOException {
        try (folder;
                writer) {
            sorter.close();
        }
    }

    private void write(Subject subject, String source, Object value) {
        try {
            writer.write(String.join(
                    "\t",
                    subject.kind().name(),
                    URLEncoder.encode(subject.key(), UTF_8),
                    HexFormat.of().toHexDigits(lineCount++),
                    source,
                    LedgerJson.MAPPER.writeValueAsString(value)));
            writer.write('\n');
        } catch (IOException e) {
            throw TempFolder.failure(e);
        }
    }

    private @Nullable Line readLine() {
        if (!sorted.hasNext()) {
            return null;
        }
        var fields = new String(sorted.next(), UTF_8).split("\t", 5);
        return new Line(
                new Subject(Subject.Kind.valueOf(fields[0]), URLDecoder.decode(fields[1], UTF_8)),
                fields[3],
                fields[4]);
    }
}
