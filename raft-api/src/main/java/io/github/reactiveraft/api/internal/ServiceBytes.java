package io.github.reactiveraft.api.internal;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** The bytes of services that the core and the transport have to recognise, though neither depends on raft-tables. */
public final class ServiceBytes {

    /** How the state in a snapshot begins: "RTB" and the number of the format. */
    public static final int STATE = 0x52544201;

    /** Takes the place of {@link #STATE} in the first snapshot of a restore that starts paused. */
    public static final int PAUSED_STATE = 0x52544202;

    private static final String ADMIN_COMMAND = "{\"raft-admin-";

    private ServiceBytes() {}

    /** Whether a command is one of those for administrators. A service takes those in no other spelling. */
    public static boolean isAdminCommand(ByteBuffer command) {
        return command.remaining() >= ADMIN_COMMAND.length()
                && command.slice(command.position(), ADMIN_COMMAND.length())
                        .equals(ByteBuffer.wrap(ADMIN_COMMAND.getBytes(StandardCharsets.US_ASCII)));
    }
}
