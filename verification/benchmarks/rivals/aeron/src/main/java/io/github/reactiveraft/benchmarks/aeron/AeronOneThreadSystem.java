package io.github.reactiveraft.benchmarks.aeron;

import io.aeron.Aeron;
import io.aeron.RethrowingErrorHandler;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.github.reactiveraft.benchmarks.rivals.Daemons;
import io.github.reactiveraft.benchmarks.system.Caller;
import io.github.reactiveraft.benchmarks.system.ClientSpec;
import io.github.reactiveraft.benchmarks.system.MeasuredSystem;
import io.github.reactiveraft.benchmarks.system.MemberSpec;
import io.github.reactiveraft.benchmarks.system.RunningMember;
import java.io.IOException;

/** Aeron Cluster with all agents of a member on one thread, which also waits for the disk. */
final class AeronOneThreadSystem implements MeasuredSystem<RunningMember, Caller> {

    @Override
    public RunningMember serve(MemberSpec spec) throws IOException {
        Idling idling = new Idling();
        MemberLoop loop = new MemberLoop(idling);
        Settings settings = new Settings(spec, loop);
        MediaDriver driver = MediaDriver.launch(settings.driver().threadingMode(ThreadingMode.INVOKER));
        Archive archive = Archive.launch(settings.archive()
                .threadingMode(ArchiveThreadingMode.INVOKER)
                .mediaDriverAgentInvoker(driver.sharedAgentInvoker()));
        Aeron ofConsensus = client(driver);
        ConsensusModule consensus = ConsensusModule.launch(settings.consensus()
                .aeron(ofConsensus)
                .errorCounter(ofConsensus.addCounter(0, "Consensus errors"))
                .threadFactory(loop::adopt));
        Aeron ofService = client(driver);
        AeronMember member = new AeronMember(spec, settings, idling, consensus.context());
        ClusteredServiceContainer.launch(settings.service(member.service())
                .aeron(ofService)
                .errorCounter(ofService.addCounter(0, "Service errors"))
                .threadFactory(loop::adopt));
        Daemons.named("aeron-member")
                .newThread(() -> loop.run(driver, archive, consensus.context()))
                .start();
        return member;
    }

    /** A client of the driver without a thread, which runs the driver while it waits for it. */
    private static Aeron client(MediaDriver driver) {
        return Aeron.connect(Drivers.client(driver).subscriberErrorHandler(RethrowingErrorHandler.INSTANCE));
    }

    @Override
    public Caller connect(ClientSpec client) throws IOException {
        return RemoteCaller.start(client);
    }
}
