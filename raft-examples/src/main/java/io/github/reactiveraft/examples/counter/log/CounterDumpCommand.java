package io.github.reactiveraft.examples.counter.log;

import io.github.reactiveraft.api.model.EntryType;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.cli.log.DumpCommand;
import io.github.reactiveraft.examples.counter.CounterStateMachine;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;

/** Shows what each command adds. */
@Command(name = "dump")
final class CounterDumpCommand extends DumpCommand {

    @Override
    protected Map<String, Optional<?>> decode(Proposal entry) {
        return Map.of("add", delta(entry));
    }

    private static Optional<Long> delta(Proposal entry) {
        if (entry.type() != EntryType.COMMAND) {
            return Optional.empty();
        }
        try {
            return Optional.of(new CounterStateMachine()
                    .commandCodec()
                    .decode(entry.payload().buffer()));
        } catch (IllegalArgumentException foreign) {
            return Optional.empty();
        }
    }
}
