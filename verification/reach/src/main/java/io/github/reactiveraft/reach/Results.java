package io.github.reactiveraft.reach;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.reactiveraft.reach.worker.RecordedRun;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * The directory in which both commands keep what they have found. Results are replaced in one step, so a command may be
 * stopped at any time.
 *
 * @param directory an absolute path
 */
record Results(Path directory) {

    Optional<Recording> recordingOf(Suite suite) throws IOException {
        Path file = fileOf(suite);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try (InputStream bytes = Files.newInputStream(file);
                DataInputStream in = new DataInputStream(new BufferedInputStream(new GZIPInputStream(bytes)))) {
            return Optional.of(new Recording(in.readUTF(), RecordedRun.readAll(in)));
        }
    }

    void keep(Suite suite, Recording recording) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(new GZIPOutputStream(bytes))) {
            out.writeUTF(recording.fingerprint());
            RecordedRun.writeAll(recording.runs(), out);
        }
        replace(fileOf(suite), bytes.toByteArray());
    }

    Optional<Verdict> verdictOf(Mutant mutant) throws IOException {
        Path file = directoryOf(mutant).resolve("verdict.txt");
        return Files.exists(file) ? Optional.of(Verdict.parse(Files.readAllLines(file))) : Optional.empty();
    }

    void keep(Mutant mutant, Verdict verdict) throws IOException {
        replace(directoryOf(mutant).resolve("verdict.txt"), verdict.text().getBytes(UTF_8));
    }

    /** The directory for the mutated class. */
    Path overlayOf(Mutant mutant) {
        return directoryOf(mutant).resolve("classes");
    }

    /** A place for a log, or for another file that no later command reads. */
    Path workFile(String name) throws IOException {
        return Files.createDirectories(directory.resolve("work")).resolve(name);
    }

    Path write(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        replace(file, text.getBytes(UTF_8));
        return file;
    }

    static void replace(Path file, byte[] content) throws IOException {
        Files.createDirectories(file.getParent());
        Path next = Files.write(file.resolveSibling(file.getFileName() + ".next"), content);
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }

    /** The name depends on the code of the class, so nothing is known about a mutant whose class has changed. */
    private Path directoryOf(Mutant mutant) {
        return directory
                .resolve("mutants")
                .resolve(mutant.name() + "-" + Long.toHexString(mutant.type().id()));
    }

    private Path fileOf(Suite suite) {
        return directory.resolve(
                Path.of("recordings", suite.step().toString(), suite.module().name(), suite.name() + ".gz"));
    }
}
