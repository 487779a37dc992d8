package io.github.reactiveraft.release;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * How one run of a test method has ended.
 *
 * @param className the {@linkplain TestClass#name name} of the top-level class
 * @param method without its parameters; it is empty if the class has failed as a whole
 * @param failure the exception with its stack trace, on one line; it is empty unless the test has failed
 */
record TestResult(String className, String method, Outcome outcome, String failure) {

    enum Outcome {
        PASSED,
        FAILED,
        SKIPPED
    }

    /** Reads an XML report of Surefire or Failsafe. */
    static List<TestResult> in(Path report) throws IOException {
        try {
            Element suite = DocumentBuilderFactory.newInstance()
                    .newDocumentBuilder()
                    .parse(report.toFile())
                    .getDocumentElement();
            // The report has the name of the class that was run, but a test may have that of a nested class.
            String className =
                    suite.getAttribute("name").replace(TestClass.PREFIX, "").replaceFirst("\\$.*", "");
            return children(suite, "testcase").map(test -> of(className, test)).toList();
        } catch (ParserConfigurationException | SAXException unreadable) {
            throw new IOException("Cannot read " + report, unreadable);
        }
    }

    /** As the list of exceptions names it. */
    String name() {
        return className + "#" + method;
    }

    private static TestResult of(String className, Element test) {
        String method = test.getAttribute("name").replaceFirst("(?s)\\W.*", "");
        List<String> failures = Stream.concat(children(test, "failure"), children(test, "error"))
                .map(failure -> failure.getTextContent().strip().replaceAll("\\s+", " "))
                .toList();
        if (!failures.isEmpty()) {
            return new TestResult(className, method, Outcome.FAILED, String.join(" ", failures));
        }
        boolean isSkipped = children(test, "skipped").findAny().isPresent();
        return new TestResult(className, method, isSkipped ? Outcome.SKIPPED : Outcome.PASSED, "");
    }

    private static Stream<Element> children(Element parent, String name) {
        NodeList children = parent.getElementsByTagName(name);
        return IntStream.range(0, children.getLength()).mapToObj(index -> (Element) children.item(index));
    }
}
