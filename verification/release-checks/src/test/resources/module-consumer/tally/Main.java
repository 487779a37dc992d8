package tally;

import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.core.RaftServer;
import io.github.reactiveraft.examples.readme.Tally;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.nio.file.Path;

public class Main {

    public static void main(String[] arguments) {
        var node = RaftServer.of(
                        new Tally(),
                        RaftSettings.of(s -> s.cluster("tally").node("n1").members("n1")))
                .transport(RSocketRaftTransport.listening("127.0.0.1:0"))
                .directory(Path.of(arguments[0]))
                .start()
                .block();
        System.out.println("total " + node.submit(5L).block());
        node.close().block();
    }
}
