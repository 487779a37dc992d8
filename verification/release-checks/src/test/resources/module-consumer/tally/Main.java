package tally;

import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.core.RaftServer;
import io.github.reactiveraft.examples.readme.Tally;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.nio.file.Path;

public class Main {

    private record Echo(String text) implements Command<String> {}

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
        System.out.println("schema " + Service.named("s").command(Echo.class, (echo, tx) -> echo.text()).build().schema());
    }
}
