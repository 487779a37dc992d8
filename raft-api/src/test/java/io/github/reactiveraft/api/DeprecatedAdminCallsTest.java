package io.github.reactiveraft.api;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

/** Callers and implementations of {@link RaftClient} work together, whichever release each was written for. */
@SuppressWarnings("deprecation")
class DeprecatedAdminCallsTest {

    private static final NodeId N1 = NodeId.of("n1");
    private static final Members WANTED = Members.of("n1");

    /** Each implementation below fails with the name and the arguments of the call that has reached it. */
    record Call(
            String oldName,
            Function<RaftClient<?, ?, ?>, Publisher<?>> old,
            String newName,
            Function<RaftAdmin, Publisher<?>> current) {

        @Override
        public String toString() {
            return newName;
        }
    }

    static Stream<Call> calls() {
        return Stream.of(
                new Call("members[]", RaftClient::members, "members[]", RaftAdmin::members),
                new Call(
                        "members[Members]",
                        c -> c.members(WANTED),
                        "changeMembers[Members]",
                        a -> a.changeMembers(WANTED)),
                new Call("plan[Members]", c -> c.plan(WANTED), "planChange[Members]", a -> a.planChange(WANTED)),
                new Call("cluster[]", RaftClient::cluster, "memberStatuses[]", RaftAdmin::memberStatuses),
                new Call("diagnose[]", RaftClient::diagnose, "diagnose[]", RaftAdmin::diagnose),
                new Call(
                        "commandVersions[]",
                        RaftClient::commandVersions,
                        "commandVersions[]",
                        RaftAdmin::commandVersions),
                new Call(
                        "transferLeadership[]",
                        RaftClient::transferLeadership,
                        "transferLeadership[]",
                        RaftAdmin::transferLeadership),
                new Call(
                        "transferLeadership[NodeId]",
                        c -> c.transferLeadership(N1),
                        "transferLeadership[NodeId]",
                        a -> a.transferLeadership(N1)),
                new Call("snapshot[]", RaftClient::snapshot, "takeSnapshot[]", RaftAdmin::takeSnapshot),
                new Call("snapshot[NodeId]", c -> c.snapshot(N1), "takeSnapshot[NodeId]", a -> a.takeSnapshot(N1)),
                new Call("backup[]", RaftClient::backup, "takeBackup[]", RaftAdmin::takeBackup),
                new Call("backup[NodeId]", c -> c.backup(N1), "takeBackup[NodeId]", a -> a.takeBackup(N1)));
    }

    @ParameterizedTest
    @MethodSource("calls")
    void anOldCallerReachesTheAdminOfANewClient(Call call) {
        RaftAdmin admin = proxy(RaftAdmin.class, (self, method, arguments) -> reached(method));
        RaftClient<?, ?, ?> client = proxy(
                RaftClient.class,
                (self, method, arguments) ->
                        method.getName().equals("admin") ? admin : inherited(self, method, arguments));

        StepVerifier.create(call.old().apply(client)).verifyErrorMessage(call.newName());
    }

    @ParameterizedTest
    @MethodSource("calls")
    void aNewCallerReachesTheMethodOfAnOldClient(Call call) {
        RaftClient<?, ?, ?> client = proxy(
                RaftClient.class,
                (self, method, arguments) ->
                        method.getName().equals("admin") ? inherited(self, method, arguments) : reached(method));

        StepVerifier.create(call.current().apply(client.admin())).verifyErrorMessage(call.oldName());
    }

    @ParameterizedTest
    @MethodSource("calls")
    void aClientWithNeitherSaysSo(Call call) {
        RaftClient<?, ?, ?> client = proxy(RaftClient.class, DeprecatedAdminCallsTest::inherited);

        StepVerifier.create(call.old().apply(client)).verifyError(UnsupportedOperationException.class);
        StepVerifier.create(call.current().apply(client.admin())).verifyError(UnsupportedOperationException.class);
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static Object inherited(Object self, Method method, @Nullable Object[] arguments) throws Throwable {
        return InvocationHandler.invokeDefault(self, method, arguments);
    }

    private static Publisher<?> reached(Method method) {
        List<String> types = Arrays.stream(method.getParameterTypes())
                .map(Class::getSimpleName)
                .toList();
        Mono<?> failure = Mono.error(new IllegalStateException(method.getName() + types));
        return method.getReturnType() == Flux.class ? failure.flux() : failure;
    }
}
