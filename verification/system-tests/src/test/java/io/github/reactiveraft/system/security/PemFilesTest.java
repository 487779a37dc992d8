package io.github.reactiveraft.system.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.examples.readme.Tally;
import io.github.reactiveraft.processes.FreePorts;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Keys and certificates as tools write them and as people save them. */
class PemFilesTest extends SecuredFixture {

    private static final String INTERMEDIATE = """
            issue ca1 mid -addext basicConstraints=critical,CA:TRUE; cp mid/cert.pem mid.pem; cp mid/key.pem mid.key
            client mid admin; cp admin/cert.pem leaf.pem
            """;

    private static final String CERTIFY = "; openssl req -new -key admin/key.pem -subj /CN=admin"
            + " | openssl x509 -req -CA ca1.pem -CAkey ca1.key -out admin/cert.pem";

    private static final String EDIT =
            "edit() { for f in cert key ca; do \"$@\" < admin/$f.pem > edited; mv edited admin/$f.pem; done; }\n";

    private void isLetIn(RSocketRaftTransport member, String commands) throws IOException {
        guide.run("client ca1 admin; cp ca1.pem admin/ca.pem\n" + EDIT + commands);
        assertThat(connect(clientOf(member).tls(guide.tls("admin"))).submit(0L).block(LIMIT))
                .as(commands)
                .isZero();
    }

    @Test
    void keysInTheFormsOfOtherToolsAreRead() throws IOException {
        RSocketRaftTransport member = alone(listening().tls(guide.tls("n1")));

        isLetIn(member, "openssl genrsa -traditional -out admin/key.pem 2048" + CERTIFY);
        isLetIn(member, "openssl ecparam -name prime256v1 -genkey -out admin/key.pem" + CERTIFY);
        isLetIn(member, "openssl ecparam -name secp521r1 -genkey -noout -out admin/key.pem" + CERTIFY);
        isLetIn(member, "openssl pkey -in admin/key.pem -outform DER -out key.der; mv key.der admin/key.pem");
        isLetIn(member, "openssl x509 -in ca1.pem -outform DER -out admin/ca.pem");
        isLetIn(member, "cat admin/key.pem admin/cert.pem > both; cp both admin/key.pem; cp both admin/cert.pem");
    }

    @Test
    void chainIsReadInAnyOrder() throws IOException {
        RSocketRaftTransport member = alone(listening().tls(guide.tls("n1")));

        isLetIn(member, INTERMEDIATE + "cat mid.pem leaf.pem > admin/cert.pem");
        isLetIn(member, INTERMEDIATE + "cat leaf.pem ca1.pem mid.pem leaf.pem > admin/cert.pem");
    }

    @Test
    void filesAreReadAsEditorsSaveThem() throws IOException {
        RSocketRaftTransport member = alone(listening().tls(guide.tls("n1")));

        isLetIn(member, "marked() { printf '\\357\\273\\277'; sed 's/$/\\r/'; }; edit marked");
        isLetIn(member, "edit iconv -t UTF-16");
        isLetIn(member, "edit iconv -t UTF-16BE");
        isLetIn(member, "edit sed 's/^/    /'");
        isLetIn(member, "edit tr '\\n' ' '");
        isLetIn(member, "openssl x509 -text -in ca1.pem -out admin/ca.pem");
        isLetIn(member, "new_ca ca2; printf %s \"$(cat ca2.pem)\" \"$(cat ca1.pem)\" > admin/ca.pem");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '!', quoteCharacter = '`', textBlock = """
            head -n 3 n1/cert.pem >> admin/ca.pem ! ca.pem is cut off
            tail -n 3 n1/cert.pem >> admin/ca.pem ! ca.pem has the end of a block without its beginning
            sed 's/-----/--/g' n1/cert.pem >> admin/ca.pem ! ca.pem has a damaged BEGIN or END in line
            cat ca1.key >> admin/ca.pem ! ca.pem has a private key
            sed '3s/./*/' n1/cert.pem > admin/cert.pem ! cert.pem cannot be used: the CERTIFICATE in line 1 is not valid
            sed 3d n1/cert.pem > admin/cert.pem ! cert.pem cannot be used: the CERTIFICATE in line 1 is damaged
            openssl req -new -key admin/key.pem -subj /CN=a > admin/cert.pem ! the CERTIFICATE REQUEST in line 1
            cat n1/cert.pem >> admin/cert.pem ! cert.pem has the certificate 'CN=n1', which is not in the chain
            openssl base64 < ca1.key > admin/key.pem ! key.pem is encoded in Base64 once more
            openssl pkey -in ca1.key -aes128 -passout pass:secret > admin/key.pem ! has a password
            openssl pkcs12 -export -in ca1.pem -inkey ca1.key -passout pass: > admin/key.pem ! key.pem is a key store
            openssl x509 -in ca1.pem -addreject serverAuth > admin/ca.pem ! has trust settings
            cp admin/cert.pem admin/key.pem ! key.pem must have a private key
            openssl genpkey -algorithm ed25519 > admin/key.pem ! key.pem has a key that is damaged, or does not belong
            """)
    void mistakeIsNamedWithItsFile(String commands, String message) throws IOException {
        guide.run(commands);
        var client = RSocketRaftClient.of(new Tally(), "tally")
                .seeds("127.0.0.1:" + FreePorts.find(1).get(0))
                .tls(guide.tls("admin"));

        assertThatThrownBy(() -> connect(client))
                .isInstanceOf(RaftException.Fatal.class)
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-verify_hostname n1", "-verify_hostname localhost", "-verify_ip 127.0.0.1"})
    void stockClientAcceptsTheDocumentedCertificates(String check) throws IOException {
        String address = alone(listening().tls(guide.tls("n1"))).address();

        // The script fails the test unless the handshake succeeds.
        guide.run("openssl s_client -connect " + address + " -CAfile ca1.pem -cert admin/cert.pem -key admin/key.pem"
                + " -x509_strict -verify_return_error " + check + " < /dev/null");
    }
}
