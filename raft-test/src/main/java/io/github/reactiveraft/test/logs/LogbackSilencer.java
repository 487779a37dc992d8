package io.github.reactiveraft.test.logs;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.ILoggerFactory;
import org.slf4j.Marker;
import org.slf4j.helpers.MessageFormatter;

/** Takes what one thread's nodes log out of Logback, unless somebody asks for it by giving their logger a level. */
final class LogbackSilencer extends TurboFilter implements NodeLogs.Quiet {

    private static final String NODES = "io.github.reactiveraft";
    private static final String DROPPED_ERRORS = "reactor.core.publisher.Operators";

    private final BooleanSupplier isOwnThread;
    private final LoggerContext logback;
    private final Consumer<String> lines;

    /** @param loggers are Logback's; only this class knows it, so that others need not have it */
    LogbackSilencer(ILoggerFactory loggers, BooleanSupplier isOwnThread, Consumer<String> lines) {
        this.isOwnThread = isOwnThread;
        this.logback = (LoggerContext) loggers;
        this.lines = lines;
    }

    @Override
    public void on() {
        Logger nodes = logback.exists(NODES);
        if (nodes == null || nodes.getLevel() == null) {
            logback.addTurboFilter(this);
        }
    }

    @Override
    public void off() {
        logback.getTurboFilterList().remove(this);
    }

    @Override
    public FilterReply decide(
            @Nullable Marker marker,
            Logger logger,
            Level level,
            @Nullable String format,
            Object @Nullable [] parameters,
            @Nullable Throwable thrown) {
        boolean isOfANode =
                logger.getName().startsWith(NODES) || logger.getName().equals(DROPPED_ERRORS);
        if (!isOwnThread.getAsBoolean() || !isOfANode) {
            return FilterReply.NEUTRAL;
        }
        if (!level.isGreaterOrEqual(Level.INFO)) {
            return FilterReply.DENY;
        }
        if (format == null) {
            return FilterReply.NEUTRAL;
        }
        String text = MessageFormatter.arrayFormat(format, parameters).getMessage();
        lines.accept(level + " " + text + (thrown == null ? "" : ": " + thrown));
        return FilterReply.DENY;
    }
}
