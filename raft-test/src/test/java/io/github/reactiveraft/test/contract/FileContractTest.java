package io.github.reactiveraft.test.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.CheckpointCodec;
import io.github.reactiveraft.api.Chunks;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.test.FileSum;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The contract finds the mistakes that only a state machine with files can make. */
class FileContractTest {

    interface SumContract extends StateMachineContract<Long, String, Long> {
        @Override
        default Stream<Long> commands(RandomGenerator random) {
            return random.longs(12, 1, 10).boxed();
        }

        @Override
        default List<String> queries() {
            return List.of("sum");
        }
    }

    private record Contract(Supplier<FileSum> machines) implements SumContract {
        @Override
        public StateMachine<Long, String, Long> machine() {
            return machines.get();
        }
    }

    private static class TextCodec implements CheckpointCodec {
        @Override
        public Mono<ByteBuffer> toStream(Path directory) {
            return Mono.fromCallable(() -> ByteBuffer.wrap(Files.readAllBytes(directory.resolve(FileSum.NAME))));
        }

        @Override
        public Mono<Void> toFiles(Flux<ByteBuffer> chunks, Path directory) {
            return Chunks.join(chunks)
                    .map(Codec.utf8()::decode)
                    .flatMap(text -> Mono.fromCallable(() -> Files.writeString(directory.resolve(FileSum.NAME), text)))
                    .then();
        }
    }

    @Nested
    class CorrectMachine implements SumContract {
        private final List<FileSum> made = new ArrayList<>();

        @Override
        public StateMachine<Long, String, Long> machine() {
            FileSum machine = new FileSum();
            made.add(machine);
            return machine;
        }

        @AfterEach
        void allStoresAreClosed() {
            assertThat(made).noneMatch(FileSum::isOpen);
        }
    }

    @Test
    void incompleteCheckpointIsFound() {
        Contract contract = new Contract(() -> new FileSum() {
            @Override
            public void checkpoint(Path directory) throws IOException {}
        });

        assertThatThrownBy(contract::checkpointOpensToTheSameState).hasMessageContaining("checkpoint() leaves out");
    }

    @Test
    void incompleteCheckpointIsNotBlamedOnTheCodec() {
        Contract contract = new Contract(() -> new FileSum() {
            @Override
            public void checkpoint(Path directory) throws IOException {}
        });

        assertThatThrownBy(contract::checkpointCodecLosesNothing).hasMessageContaining("checkpoint() leaves out");
    }

    @Test
    void fieldThatSurvivesACheckpointIsFound() {
        Contract contract = new Contract(() -> new FileSum() {
            @Override
            public void open(Path directory) throws IOException {
                long before = sum;
                super.open(directory);
                sum += before;
            }
        });

        assertThatThrownBy(contract::openLeavesNothingOfTheStateBefore).hasMessageContaining("open() must replace");
    }

    @Test
    void fieldThatSurvivesAnEmptyDirectoryIsFound() {
        Contract contract = new Contract(() -> new FileSum() {
            @Override
            public void open(Path directory) throws IOException {
                long before = sum;
                super.open(directory);
                sum += before;
            }
        });

        assertThatThrownBy(contract::clearLeavesNothingOfAnEarlierRun)
                .hasMessageContaining("open() on an empty directory");
    }

    @Test
    void checkpointThatChangesLaterIsFound() {
        Contract contract = new Contract(() -> new FileSum() {
            @Override
            public void checkpoint(Path directory) throws IOException {
                Files.createLink(directory.resolve(NAME), file());
            }
        });

        assertThatThrownBy(contract::laterCommandsLeaveACheckpointAsItIs)
                .hasMessageContaining("'sum' of a checkpoint has changed");
    }

    @Test
    void checkpointThatChangesTheStateIsFound() {
        Contract contract = new Contract(() -> new FileSum() {
            @Override
            public void checkpoint(Path directory) throws IOException {
                super.checkpoint(directory);
                sum++;
            }
        });

        assertThatThrownBy(contract::laterCommandsLeaveACheckpointAsItIs)
                .hasMessageContaining("must not change the state");
    }

    @Test
    void immutableFileThatChangesIsFound() {
        Contract contract = new Contract(() -> new FileSum() {
            @Override
            public boolean isImmutable(String fileName) {
                return true;
            }
        });

        assertThatThrownBy(contract::immutableFilesNeverChange)
                .hasMessageContaining("'sum' has changed, but isImmutable()");
    }

    @Test
    void linkToAMutableFileIsFound() {
        Contract contract = new Contract(() -> new FileSum() {
            @Override
            public void checkpoint(Path directory) throws IOException {
                Files.createLink(directory.resolve(NAME), file());
            }
        });

        assertThatThrownBy(contract::checkpointHasOnlyFilesThatANodeTakes).hasMessageContaining("'sum' is a hard link");
    }

    @Test
    void wrongNameIsFound() {
        Contract contract = new Contract(() -> new FileSum() {
            @Override
            public void checkpoint(Path directory) throws IOException {
                Files.copy(file(), directory.resolve("my sum"));
            }
        });

        assertThatThrownBy(contract::checkpointHasOnlyFilesThatANodeTakes).hasMessageContaining("but is 'my sum'");
    }

    @Test
    void subdirectoryIsFound() {
        Contract contract = new Contract(() -> new FileSum() {
            @Override
            public void checkpoint(Path directory) throws IOException {
                Files.createDirectory(directory.resolve("tables"));
            }
        });

        assertThatThrownBy(contract::checkpointHasOnlyFilesThatANodeTakes)
                .hasMessageContaining("'tables' is a directory");
    }

    @Test
    void codecThatNeedsWholeChunksIsFound() {
        Contract contract = new Contract(() -> new FileSum() {
            @Override
            public CheckpointCodec checkpointCodec() {
                return new TextCodec() {
                    @Override
                    public Mono<Void> toFiles(Flux<ByteBuffer> chunks, Path directory) {
                        return super.toFiles(
                                chunks.index()
                                        .filter(chunk -> chunk.getT1() == 0)
                                        .map(chunk -> chunk.getT2()),
                                directory);
                    }
                };
            }
        });

        assertThatThrownBy(contract::checkpointCodecLosesNothing).hasMessageContaining("cut anywhere");
    }

    @Test
    void codecThatTakesAnErrorForTheEndIsFound() {
        Contract contract = new Contract(() -> new FileSum() {
            @Override
            public CheckpointCodec checkpointCodec() {
                return new TextCodec() {
                    @Override
                    public Mono<Void> toFiles(Flux<ByteBuffer> chunks, Path directory) {
                        return super.toFiles(chunks.onErrorComplete(), directory);
                    }
                };
            }
        });

        assertThatThrownBy(contract::checkpointCodecLosesNothing).hasMessageContaining("is damaged after");
    }

    @Test
    void codecThatWritesToItsSourceIsFound() {
        Contract contract = new Contract(() -> new FileSum() {
            @Override
            public CheckpointCodec checkpointCodec() {
                return new TextCodec() {
                    @Override
                    public Mono<ByteBuffer> toStream(Path directory) {
                        return Mono.fromCallable(() -> Files.createFile(directory.resolve("LOCK")))
                                .then(super.toStream(directory));
                    }
                };
            }
        });

        assertThatThrownBy(contract::checkpointCodecLosesNothing)
                .hasMessageContaining("'LOCK' was written or deleted by toStream()");
    }
}
