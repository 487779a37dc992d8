package io.github.reactiveraft.cli;

import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.cli.report.ExitCodes;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

@Command(
        name = "diagnose",
        description = "Says in a sentence what is wrong, and what to do. Works without a leader.",
        footer = "Exit code 1: something is wrong.")
final class DiagnoseCommand extends ClusterCommand {

    private record Finding(
            Diagnosis.Cause cause,
            List<String> members,
            String sentence,
            @Nullable String clusterId) {}

    @Override
    int run(RaftClient<?, ?, byte[]> client) {
        Diagnosis diagnosis = await(client.admin().diagnose());
        List<String> members = diagnosis.members().stream().map(NodeId::value).toList();
        String id = clusterIdOf(client);
        print(
                new Finding(diagnosis.cause(), members, diagnosis.sentence(), id),
                withClusterId(diagnosis.sentence(), id));
        return diagnosis.isHealthy() ? ExitCodes.DONE : ExitCodes.REFUSED;
    }
}
