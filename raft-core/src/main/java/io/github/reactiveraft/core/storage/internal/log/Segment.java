package io.github.reactiveraft.core.storage.internal.log;

import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.api.spi.StorageException.Reason;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.DiskFile;
import io.github.reactiveraft.core.storage.internal.file.AtomicFile;
import io.github.reactiveraft.core.storage.internal.file.FileOwner;
import io.github.reactiveraft.core.storage.internal.file.StorageErrors;
import io.github.reactiveraft.core.storage.internal.file.TolerantFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** One open segment of the log: allocated in advance, and written front to back. Valid data is never overwritten. */
public final class Segment implements Closeable {

    private static final Pattern NAME = Pattern.compile("segment-(\\d{10})-(\\d{19})\\.log");

    private final SegmentHeader header;
    private final String name;
    private final String path;
    private final TolerantFile file;
    private final int dataStart;
    private final int magic;
    private final byte[] salt;
    private final @Nullable SegmentDamage damage;

    private Segment(SegmentHeader header, String name, String path, TolerantFile file, @Nullable SegmentDamage damage) {
        this.header = header;
        this.name = name;
        this.path = path;
        this.file = file;
        this.damage = damage;
        this.dataStart = header.byteCount();
        this.magic = header.isReused() ? Frame.magicOf(header.number()) : Frame.MAGIC;
        this.salt = salt(header);
    }

    public static String name(SegmentHeader header) {
        return "segment-" + padded(header.number(), 10) + "-" + padded(header.firstIndex(), 19) + ".log";
    }

    /** {@link String#format} is slow in a new JVM, where a host opens hundreds of logs. */
    static String padded(long number, int width) {
        String digits = Long.toString(number);
        return "0".repeat(Math.max(0, width - digits.length())) + digits;
    }

    /** Creates the file in full length. The caller must sync the directory. */
    public static Segment create(Disk disk, SegmentHeader header) throws IOException {
        String name = name(header);
        AtomicFile.create(disk, name, header.encode(), header.fileBytes());
        return created(disk, header);
    }

    /** Opens a file that was just created. */
    public static Segment created(Disk disk, SegmentHeader header) throws IOException {
        return created(disk, header, disk.open(name(header), false));
    }

    /** Wraps a file that was just created and is open. */
    public static Segment created(Disk disk, SegmentHeader header, DiskFile file) {
        String name = name(header);
        return new Segment(header, name, disk.locate(name), new TolerantFile(file, disk.locate(name)), null);
    }

    /**
     * Opens a segment even if it is damaged, see {@link #damage}. If its header is unreadable, uses its name instead,
     * and assumes that the owner is right.
     *
     * @throws io.github.reactiveraft.api.spi.StorageException if it has another owner or another format version
     */
    public static Segment open(Disk disk, String name, FileOwner owner) throws IOException {
        return open(disk, name, owner, TolerantFile.open(disk, name));
    }

    /** Opens a segment from a file that is open already. The file is closed if this fails. */
    public static Segment open(Disk disk, String name, FileOwner owner, TolerantFile file) throws IOException {
        String path = disk.locate(name);
        boolean opened = false;
        try {
            ByteBuffer start = ByteBuffer.allocate(SegmentHeader.MAX_BYTES);
            file.read(0, start);
            Segment segment = validate(name, start.flip(), path, file, owner);
            opened = true;
            return segment;
        } finally {
            if (!opened) {
                file.close();
            }
        }
    }

    /** The owner according to the header; fails if that cannot be read. */
    public static FileOwner ownerOf(Disk disk, String name) throws IOException {
        return SegmentHeader.decode(AtomicFile.read(disk, name, SegmentHeader.MAX_BYTES), disk.locate(name))
                .owner();
    }

    private static Segment validate(String name, ByteBuffer start, String path, TolerantFile file, FileOwner owner)
            throws IOException {
        long size = file.size();
        SegmentHeader header;
        try {
            header = SegmentHeader.decode(start, path);
            owner.requireSame(header.owner(), path);
            if (!name(header).equals(name)) {
                throw StorageErrors.corrupt(path, 0, "it was created as " + name(header));
            }
        } catch (StorageException refusal) {
            if (refusal.reason() != Reason.CORRUPT) {
                throw refusal;
            }
            SegmentHeader named = fromName(name, size, owner, start);
            SegmentDamage damage = new SegmentDamage(0, Math.min(size, named.byteCount()), true, refusal);
            return new Segment(named, name, path, file, damage);
        }
        if (size == header.fileBytes()) {
            return new Segment(header, name, path, file, null);
        }
        long offset = Math.min(size, header.fileBytes());
        long wrong = Math.abs(size - header.fileBytes());
        StorageException why = StorageErrors.corrupt(
                path,
                offset,
                size < header.fileBytes()
                        ? "its last " + wrong + " bytes are missing"
                        : "it is " + wrong + " bytes too long");
        return new Segment(header.cutTo(offset), name, path, file, new SegmentDamage(offset, wrong, false, why));
    }

    /** Rebuilds a header from the file's name. The magic of any frame near the start tells if it is reused. */
    private static SegmentHeader fromName(String name, long size, FileOwner owner, ByteBuffer start) {
        SegmentHeader named = new SegmentHeader(number(name), firstIndex(name), 0, size, false, owner);
        start.order(ByteOrder.LITTLE_ENDIAN);
        for (int at = named.byteCount(); at <= start.limit() - Integer.BYTES; at++) {
            if (start.getInt(at) == Frame.magicOf(named.number())) {
                return named.reused();
            }
        }
        return named;
    }

    /** Selects the names of segments, in order of their numbers. */
    public static List<String> inOrder(List<String> names) {
        return names.stream()
                .filter(name -> number(name) >= 0)
                .sorted(Comparator.comparingLong(Segment::number))
                .toList();
    }

    /** The number in a segment's name, or -1 for any other file. */
    public static long number(String name) {
        Matcher matcher = NAME.matcher(name);
        return matcher.matches() ? Long.parseLong(matcher.group(1)) : -1;
    }

    /** The first index in a segment's name; {@link Long#MAX_VALUE} for larger numbers, which are never written. */
    static long firstIndex(String name) {
        Matcher matcher = NAME.matcher(name);
        if (!matcher.matches()) {
            return -1;
        }
        try {
            return Long.parseLong(matcher.group(2));
        } catch (NumberFormatException e) {
            return Long.MAX_VALUE;
        }
    }

    public SegmentHeader header() {
        return header;
    }

    /** Damage to the header or the length, or null. */
    @Nullable
    public SegmentDamage damage() {
        return damage;
    }

    /** Whether the header is unreadable, so that only the file's name describes it. */
    public boolean isHeaderLost() {
        return damage != null && damage.isHeaderLost();
    }

    public String name() {
        return name;
    }

    public String path() {
        return path;
    }

    public TolerantFile file() {
        return file;
    }

    /** The position of the first frame. */
    public int dataStart() {
        return dataStart;
    }

    public long size() {
        return header.fileBytes();
    }

    /** The magic of this file's frames, which differs from that of earlier uses of the file. */
    int magic() {
        return magic;
    }

    /** Makes a frame's checksum valid only in this file of this group. */
    void salt(CRC32C crc) {
        crc.update(salt, 0, salt.length);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    private static byte[] salt(SegmentHeader header) {
        CRC32C group = new CRC32C();
        group.update(header.owner().group().getBytes(StandardCharsets.UTF_8));
        return ByteBuffer.allocate(28)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(header.owner().incarnation())
                .putLong(header.number())
                .putLong(header.firstIndex())
                .putInt((int) group.getValue())
                .array();
    }
}
