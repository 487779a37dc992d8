package io.github.reactiveraft.test.chaos.dense;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.ForwardingStateMachine;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.tables.JsonCodec;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.internal.protocol.Outcomes;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** A replica of the {@link ChainService} that reports the links which it installs, and the writes which it does not. */
final class ReportingService extends ForwardingStateMachine<ServiceMessage, ServiceMessage, ServiceMessage> {
    private static final Codec<ChainService.Extended> EVENTS = JsonCodec.of(ChainService.Extended.class);
    private static final String VALUE = "\"value\":";

    private final Consumer<ChainService.Extended> installed;
    private final Runnable notInstalled;

    ReportingService(
            StateMachine<ServiceMessage, ServiceMessage, ServiceMessage> machine,
            Consumer<ChainService.Extended> installed,
            Runnable notInstalled) {
        super(machine);
        this.installed = installed;
        this.notInstalled = notInstalled;
    }

    @Override
    public ServiceMessage apply(ServiceMessage command, ApplyContext<ServiceMessage> context) {
        ServiceMessage outcome = super.apply(command, new Reporting(context));
        if (outcome.equals(Outcomes.BUSY)) {
            notInstalled.run();
        }
        return outcome;
    }

    private final class Reporting implements ApplyContext<ServiceMessage> {
        private final ApplyContext<ServiceMessage> context;

        Reporting(ApplyContext<ServiceMessage> context) {
            this.context = context;
        }

        @Override
        public void emit(ServiceMessage change) {
            if (topicOf(change).equals("event/Extended")) {
                String json = change.json();
                String value = json.substring(json.indexOf(VALUE) + VALUE.length(), json.length() - 1);
                installed.accept(EVENTS.decode(UTF_8.encode(value)));
            }
            context.emit(change);
        }

        @Override
        public long index() {
            return context.index();
        }

        @Override
        public long term() {
            return context.term();
        }

        @Override
        public Instant timestamp() {
            return context.timestamp();
        }

        @Override
        public int commandVersion() {
            return context.commandVersion();
        }

        @Override
        public Optional<ClusterId> clusterId() {
            return context.clusterId();
        }

        @Override
        public RandomGenerator random() {
            return context.random();
        }
    }
}
