package io.github.reactiveraft.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Groups that serve are saved although the catalog has lost its majority. */
@Timeout(180)
@Tag("slow")
class BackupWithoutCatalogTest extends HostFixture {

    @Test
    void backupSucceedsAndWarnsThatItsListIsNotConfirmed() {
        bootstrap(3);
        raft("groups create a --kind echo --hosts h1").done();
        write("a", "saved");
        stop(2);
        stop(3);

        Run backup = raft("groups backup DIR/all --timeout 3s");

        assertThat(backup.done()).contains("is complete");
        assertThat(backup.err()).contains("may lack groups");
        raft("verify-backup DIR/all").done();
    }
}
