package io.github.reactiveraft.examples.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.transport.rsocket.Tls;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Runs the commands of docs/operate/security.md in a directory, for the cluster {@code tally}. */
public record Guide(Path directory) {

    private static final Pattern BLOCK = Pattern.compile("```sh\n(.*?)```", Pattern.DOTALL);

    /** The page's blocks of commands, in their order. */
    public enum Step {
        FUNCTIONS,
        MAKE,
        TRUST_BOTH,
        REPLACE,
        WITHDRAW
    }

    /** With the first certificates made. */
    public static Guide in(Path directory) throws IOException {
        Installed.program("openssl");
        Guide guide = new Guide(directory);
        guide.run(Step.MAKE);
        return guide;
    }

    private static String commands(Step step) throws IOException {
        List<String> blocks = BLOCK.matcher(
                        Files.readString(Path.of(System.getProperty("project.root", ".."), "docs/operate/security.md")))
                .results()
                .map(found -> found.group(1))
                .toList();
        assertThat(blocks).hasSameSizeAs(Step.values());
        return blocks.get(List.of(Step.values()).indexOf(step));
    }

    public void run(Step step) throws IOException {
        run(commands(step));
    }

    public void run(String commands) throws IOException {
        String script = "cluster=tally\n" + commands(Step.FUNCTIONS) + commands;
        Process shell = new ProcessBuilder(Installed.program("sh").toString(), "-ec", script)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(shell.onExit().join().exitValue()).as(output).isZero();
    }

    /** Signs a certificate again, with another end. */
    public void expire(String name, Instant end) throws IOException {
        String date =
                DateTimeFormatter.ofPattern("yyMMddHHmmss'Z'", Locale.ROOT).format(end.atOffset(ZoneOffset.UTC));
        run("n=" + name + " end=" + date + "\n" + """
                printf '[own]\\ndatabase=index\\nserial=serial\\ncopy_extensions=copy\\n[any]\\nCN=supplied\\n' > ca.cnf
                : > index
                openssl x509 -x509toreq -copy_extensions copy -in $n/cert.pem -key $n/key.pem -out again.csr
                openssl ca -batch -config ca.cnf -name own -policy any -md sha256 -rand_serial -outdir . -notext \\
                    -cert ca1.pem -keyfile ca1.key -startdate 200101000000Z -enddate $end -in again.csr -out $n/cert.pem
                """);
    }

    public Path file(String name) {
        return directory.resolve(name);
    }

    public Tls tls(String name) {
        return Tls.pem(file(name + "/cert.pem"), file(name + "/key.pem"), file(name + "/ca.pem"))
                .checkEvery(Duration.ofMillis(25));
    }

    public String token() throws IOException {
        return Files.readString(file("reader.token")).strip();
    }
}
