package io.github.reactiveraft.config;

import io.github.reactiveraft.config.internal.Setting;
import io.github.reactiveraft.config.internal.SettingValues;
import io.github.reactiveraft.core.HostServer;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The settings in which a host differs from a single node. */
record HostSettings(SettingValues values) {

    private static final Logger LOG = LoggerFactory.getLogger(HostSettings.class);

    /** No error, because a variable such as RAFT_ZONE may have been set for another purpose. */
    void warnOnSingleNode() {
        Stream.of(Setting.values())
                .filter(setting -> setting.isOnlyForHosts() && values.has(setting))
                .forEach(setting ->
                        LOG.warn("{} is ignored: it is for a host, and this is a single node", values.label(setting)));
    }

    HostServer appliedTo(HostServer host) {
        refuseUnsupported();
        TuningSettings tuning = new TuningSettings(values);
        int loops = values.has(Setting.LOOP_THREADS)
                ? values.smallNumber(Setting.LOOP_THREADS)
                : Math.max(2, Runtime.getRuntime().availableProcessors());
        int blocking = values.smallNumber(Setting.BLOCKING_THREADS);
        HostServer tuned =
                values.checked(() -> host.threads(loops, blocking), Setting.LOOP_THREADS, Setting.BLOCKING_THREADS);
        tuned = tuning.ifSet(tuned, Setting.ZONE, values::text, HostServer::zone);
        tuned = tuning.ifSet(tuned, Setting.HOST_MEMORY, values::number, HostServer::memory);
        tuned = tuning.ifSet(tuned, Setting.MAX_FEATURE_LEVEL, values::smallNumber, HostServer::maxFeatureLevel);
        tuned = tuning.ifSet(tuned, Setting.PROBATION, values::duration, HostServer::probation);
        tuned = tuning.ifSet(tuned, Setting.HAND_OVER_WHEN_SLOW, values::isOn, HostServer::handOverWhenSlow);
        tuned = tuning.ifSet(tuned, Setting.MAX_QUEUE_TIME, values::duration, HostServer::maxQueueTime);
        return tuning.ifSet(tuned, Setting.WARM_UP, values::isOn, HostServer::warmUp);
    }

    private void refuseUnsupported() {
        refuse(Setting.GROUP, "each group gets its name when it is created");
        refuse(Setting.SEGMENT_BYTES, "its log files start small and grow");

        if (values.isOn(Setting.UNSAFE_NO_SESSIONS)) {
            refuse(Setting.UNSAFE_NO_SESSIONS, "the clients of its groups always have sessions");
        }
        for (Setting setting : List.of(Setting.FORWARDING, Setting.STRICT_BOOTSTRAP, Setting.READMIT_EMPTY_MEMBERS)) {
            if (!values.isOn(setting)) {
                refuse(setting, "it is always on there");
            }
        }
    }

    private void refuse(Setting setting, String reason) {
        if (values.has(setting)) {
            throw new IllegalArgumentException(
                    values.label(setting) + " does not apply to a host, because " + reason + ". Remove it");
        }
    }
}
