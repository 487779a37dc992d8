package io.github.reactiveraft.api.spi;

import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Ticket;
import org.jspecify.annotations.Nullable;

/**
 * A command or a linearizable read in a {@linkplain ClientGateway#batch batch}.
 *
 * @param ticket the number of a command in its session; null for a read
 * @param payload the encoded command or query
 */
public record BatchItem(@Nullable Ticket ticket, Bytes payload) {}
