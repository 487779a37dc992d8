package io.github.reactiveraft.benchmarks.etcd;

import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.maintenance.StatusResponse;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.MethodDescriptor;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A connection to one member. */
final class Endpoint {

    private static final int STATUS_MILLIS = 500;
    private static final int DEADLINE_SECONDS = 10;

    private final String url;
    private final Client client;
    private final KV keys;

    /** @param executor every call uses it once */
    Endpoint(String address, ExecutorService executor) {
        url = EtcdCommand.clientUrl(address);
        client = Client.builder()
                .endpoints(url)
                .executorService(executor)
                // Otherwise calls to a lost member would wait until it is back.
                .waitForReady(false)
                .interceptor(new Deadline())
                .build();
        keys = client.getKVClient();
    }

    KV keys() {
        return keys;
    }

    /** Asks whether the member considers itself the leader; blocks for half a second at most. */
    boolean isLeader() {
        try {
            StatusResponse status =
                    client.getMaintenanceClient().statusMember(url).get(STATUS_MILLIS, TimeUnit.MILLISECONDS);
            return status.getLeader() == status.getHeader().getMemberId();
        } catch (ExecutionException | TimeoutException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Ends unanswered calls, for which jetcd would wait as long as the connection lasts. */
    private static final class Deadline implements ClientInterceptor {

        @Override
        public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
            return next.newCall(method, options.withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS));
        }
    }
}
