package io.github.reactiveraft.benchmarks.aeron;

import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.github.reactiveraft.benchmarks.system.Caller;
import io.github.reactiveraft.benchmarks.system.ClientSpec;
import io.github.reactiveraft.benchmarks.system.MeasuredSystem;
import io.github.reactiveraft.benchmarks.system.MemberSpec;
import io.github.reactiveraft.benchmarks.system.RunningMember;
import java.io.IOException;

/**
 * Aeron Cluster with one thread each for the media driver, the archive, the consensus module and the service. Its
 * default gives the first two three threads each, which needs more processors.
 */
final class AeronSystem implements MeasuredSystem<RunningMember, Caller> {

    @Override
    public RunningMember serve(MemberSpec spec) throws IOException {
        Idling idling = new Idling();
        Settings settings = new Settings(spec, idling);
        MediaDriver.launch(settings.driver().threadingMode(ThreadingMode.SHARED));
        Archive.launch(settings.archive().threadingMode(ArchiveThreadingMode.SHARED));
        ConsensusModule.Context consensus =
                ConsensusModule.launch(settings.consensus()).context();
        AeronMember member = new AeronMember(spec, settings, idling, consensus);
        ClusteredServiceContainer.launch(settings.service(member.service()));
        return member;
    }

    @Override
    public Caller connect(ClientSpec client) throws IOException {
        return RemoteCaller.start(client);
    }
}
