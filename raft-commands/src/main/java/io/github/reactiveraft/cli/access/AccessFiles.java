package io.github.reactiveraft.cli.access;

import io.github.reactiveraft.examples.members.StartFailure;
import io.github.reactiveraft.transport.rsocket.Authenticator;
import io.github.reactiveraft.transport.rsocket.Authorizer;
import io.github.reactiveraft.transport.rsocket.Caller;
import io.github.reactiveraft.transport.rsocket.internal.PrintableText;
import io.github.reactiveraft.transport.rsocket.internal.TextFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * Authenticates and authorizes clients as the token directory and the roles file say now. Like the TLS files, they are
 * compared by their contents, and used when two readings in a row agree. Decisions are for any thread, and never block.
 */
public final class AccessFiles implements Authenticator, Authorizer {

    private static final Logger LOG = LoggerFactory.getLogger(AccessFiles.class);
    private static final String WITHOUT_PREFIX = " without a prefix";
    private static final long INTERVAL_SECONDS = 2;

    private final @Nullable Path tokenDirectory;
    private final @Nullable Path rolesFile;
    private final List<String> admins;
    private final @Nullable Function<Request, List<RequiredRole>> needs;

    private volatile Authenticator tokens = token -> Optional.empty();
    private volatile Roles roles;
    private volatile boolean hasFailed;
    private Reading inUse;
    private Reading latest;

    /** The contents at one moment. Those that could not be read are null, and have an error. */
    private record Reading(
            @Nullable Map<String, String> tokens, @Nullable String roles, List<String> errors, List<String> warnings) {}

    /**
     * Reads the files for the first time.
     *
     * @param admins they are administrators unless the roles file names them
     * @param needs tells what a request touches; null if the state machine has no names
     * @throws StartFailure if anything in the files cannot be used
     */
    public AccessFiles(
            @Nullable Path tokenDirectory,
            @Nullable Path rolesFile,
            List<String> admins,
            @Nullable Function<Request, List<RequiredRole>> needs) {
        this.tokenDirectory = tokenDirectory;
        this.rolesFile = rolesFile;
        this.admins = List.copyOf(admins);
        this.needs = needs;
        this.roles = Roles.ofWriters().withAdmins(admins);
        admins.stream()
                .filter(admin -> admin.contains(" "))
                .forEach(admin -> LOG.warn("--admin '{}' is one client: separate several by commas", admin));
        this.latest = read();
        this.inUse = latest;
        List<String> errors = use(latest);
        if (errors.isEmpty() && latest.tokens() != null && latest.tokens().isEmpty()) {
            errors.add("--tokens " + tokenDirectory + " has no tokens: add a file NAME.token for each client");
        }
        if (!errors.isEmpty()) {
            throw new StartFailure(PrintableText.of(String.join(". ", errors)), null);
        }
    }

    /** Reads the files every two seconds, on a thread of its own, until the node has ended in any way. */
    public void reloadUntil(Mono<Void> end) {
        Scheduler thread = Schedulers.newSingle(task -> {
            Thread made = new Thread(task, "raft-access");
            made.setDaemon(true);
            return made;
        });
        thread.schedulePeriodically(this::reload, INTERVAL_SECONDS, INTERVAL_SECONDS, TimeUnit.SECONDS);
        end.subscribe(null, failure -> thread.dispose(), thread::dispose);
    }

    /** Reads the files again. Blocks; for one thread at a time. */
    void reload() {
        Reading before = latest;
        latest = read();
        // Not at the first sight: half of a file may be valid, and a prefix that is cut off allows more.
        if (latest.equals(inUse) || !latest.equals(before)) {
            return;
        }
        inUse = latest;
        List<String> errors = use(latest);
        hasFailed = !errors.isEmpty();
        errors.forEach(
                error -> LOG.warn("A change of the tokens or roles cannot be used: {}", PrintableText.of(error)));
        if (!hasFailed) {
            LOG.info("Using the changed tokens and roles");
        }
    }

    /** Whether something in the files cannot be used as it is now. */
    public boolean hasReloadFailed() {
        return hasFailed;
    }

    private Reading read() {
        List<String> errors = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        Map<String, String> byName = null;
        String text = null;
        try {
            if (tokenDirectory != null) {
                TokenFiles.Directory found = TokenFiles.in(tokenDirectory);
                byName = found.tokens();
                errors.addAll(found.errors());
                warnings.addAll(found.warnings());
            }
        } catch (IOException unreadable) {
            errors.add(String.valueOf(unreadable.getMessage()));
        }
        try {
            text = rolesFile == null ? null : TextFiles.decode(TextFiles.read(rolesFile));
        } catch (IOException unreadable) {
            errors.add(String.valueOf(unreadable.getMessage()));
        }
        return new Reading(byName, text, errors, warnings);
    }

    /** Uses what it can, so that one bad file never keeps another client from being shut out. Returns the errors. */
    private List<String> use(Reading reading) {
        List<String> errors = new ArrayList<>(reading.errors());
        reading.warnings().forEach(warning -> LOG.warn("{}", PrintableText.of(warning)));
        if (reading.tokens() != null) {
            tokens = Authenticator.of(reading.tokens());
        }
        if (rolesFile != null && reading.roles() != null) {
            try {
                roles = Roles.parse(rolesFile, reading.roles(), needs != null).withAdmins(admins);
            } catch (IllegalArgumentException wrong) {
                errors.add(String.valueOf(wrong.getMessage()));
            }
        }
        return errors;
    }

    @Override
    public Optional<String> authenticate(String token) {
        return tokens.authenticate(token);
    }

    @Override
    public boolean allows(Caller caller, Access access) {
        return refusal(caller, Request.of(access)).isEmpty();
    }

    @Override
    public Optional<String> refusal(Caller caller, Request request) {
        Roles now = roles;
        for (RequiredRole need : needs == null ? List.of(RequiredRole.of(request)) : needs.apply(request)) {
            if (!now.allows(caller.name(), need)) {
                String scope = scope(need);
                String advice = scope.equals(WITHOUT_PREFIX) ? "ask only for a prefix that it has, use" : "use";
                return Optional.of("'" + caller + "' has no " + need.role().name() + " access" + scope + ": " + advice
                        + " other credentials, or give it the role " + need.role() + " on all members");
            }
        }
        return Optional.empty();
    }

    private String scope(RequiredRole need) {
        String name = need.name();
        if (name == null || needs == null || rolesFile == null) {
            return "";
        }
        return name.isEmpty() ? WITHOUT_PREFIX : " to '" + PrintableText.of(name) + "'";
    }
}
