package io.github.reactiveraft.core.host.internal.catalog;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.session.Fields;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.internal.file.AtomicFile;
import io.github.reactiveraft.core.storage.internal.file.ChecksummedBlock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The groups whose replicas a {@code HostRecovery} has moved to {@code import}. The host gives each a new log from
 * there. The file can stay, because a group that is replaced gets another id. Its methods block.
 *
 * @param catalog the id that the catalog had before; only its recovered successor acts on this
 */
public record RecoveredGroups(Optional<ClusterId> catalog, List<GroupId> groups) {

    private static final String NAME = "recovered";
    private static final long MAGIC = 0x3143_4552_5446_4152L;
    private static final int MAX_BYTES = 1 << 20;

    public static RecoveredGroups read(Disk disk) throws IOException {
        if (!disk.list("").contains(NAME)) {
            return new RecoveredGroups(Optional.empty(), List.of());
        }
        Fields in = new Fields(Codec.utf8()
                .decode(ChecksummedBlock.body(AtomicFile.read(disk, NAME, MAX_BYTES), MAGIC, disk.locate(NAME), 0)));
        return new RecoveredGroups(
                in.optional().map(ClusterId::parse),
                in.set(id -> id).stream().map(GroupId::parse).toList());
    }

    public void write(Disk disk) throws IOException {
        byte[] text = Codec.utf8().encode(Fields.line(catalog, groups));
        ByteBuffer block =
                ChecksummedBlock.finish(ChecksummedBlock.start(text.length).put(text), MAGIC);
        AtomicFile.create(disk, NAME, block, block.remaining());
        disk.forceDirectory("");
    }

    /** The commands that are still needed. */
    public Stream<String> replacements(Catalog now, ClusterIdentity own, NodeId self) {
        // The successor knows no parent if damage has taken the entry with the former id.
        boolean isSuccessor =
                catalog.isPresent() && (own.parent().isPresent() ? catalog.equals(own.parent()) : own.isRestored());
        return groups.stream()
                .filter(id -> isSuccessor)
                .flatMap(id -> Stream.ofNullable(now.group(id)))
                .filter(group -> !group.isDeleted()
                        && now.host(self).kinds().contains(group.spec().kind()))
                .map(group -> now.host(self).isActive()
                        ? Fields.line("replace", group.id(), self)
                        : Fields.line("undrain", self))
                .distinct();
    }
}
