package io.github.reactiveraft.cli.access;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The roles of clients, from a file with lines {@code CLIENT ROLE [PREFIX…]}; see {@code docs/server.md}. Immutable.
 */
final class Roles {

    private static final String OTHERS = "*";

    /** In quotes, a comment, a plain word, or a quote that is left open. */
    private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"(?![^\\s,;])|(#.*)|([^\\s,;]+)");

    /** What other formats would write. Taken as a part of a name, it would silently match nothing. */
    private static final Pattern FOREIGN = Pattern.compile(".*[\"'“”„‘’`*].*|\\[.*|.*]");

    private final Map<String, List<Grant>> byClient;
    private final List<Grant> others;

    /** @param prefix empty for all names */
    private record Grant(Role role, String prefix) {

        boolean meets(Need need) {
            String name = need.name();
            return role.includes(need.role()) && (name == null || name.startsWith(prefix));
        }
    }

    private Roles(Map<String, List<Grant>> byClient, List<Grant> others) {
        this.byClient = byClient;
        this.others = others;
    }

    /** Without a file, everybody who is let in may write. */
    static Roles ofWriters() {
        return new Roles(Map.of(), List.of(new Grant(Role.WRITE, "")));
    }

    /**
     * Parses a file.
     *
     * @param hasNames whether the state machine has names that a prefix could select
     * @throws IllegalArgumentException with the file and the line
     */
    static Roles parse(Path file, String text, boolean hasNames) {
        Map<String, List<Grant>> byClient = new TreeMap<>();
        List<String> lines = text.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            try {
                add(words(lines.get(i)), hasNames, byClient);
            } catch (IllegalArgumentException wrong) {
                throw new IllegalArgumentException(file + ", line " + (i + 1) + ": " + wrong.getMessage(), wrong);
            }
        }
        if (byClient.isEmpty()) {
            throw new IllegalArgumentException(
                    file + " has no roles: add a line such as 'billing write', or '* none' to shut out everybody");
        }
        return new Roles(byClient, Objects.requireNonNullElse(byClient.remove(OTHERS), List.of()));
    }

    /** No message repeats a word, because it may be a token in the wrong file. */
    private static List<String> words(String line) {
        if (line.chars().anyMatch(one -> one == 0xFFFD || (Character.isISOControl(one) && one != '\t'))) {
            throw new IllegalArgumentException("there is an unreadable character: save the file in UTF-8");
        }
        List<String> words = new ArrayList<>();
        for (Matcher word = WORD.matcher(line); word.find() && word.group(2) == null; ) {
            String plain = word.group(3);
            boolean isClient = words.isEmpty();
            if (plain != null && !plain.equals(OTHERS) && FOREIGN.matcher(plain).matches()) {
                throw new IllegalArgumentException(
                        "word " + (words.size() + 1) + " has a wildcard, a bracket or a stray"
                                + " quote: a prefix needs no *, and unusual names go in straight double quotes");
            }
            if (plain != null && isClient && (plain.endsWith(":") || plain.endsWith("=") || plain.equals("-"))) {
                throw new IllegalArgumentException("write CLIENT ROLE [PREFIX...], with only spaces between them");
            }
            // A star in the place of a prefix stands for all names.
            words.add(plain == null ? word.group(1) : (!isClient && plain.equals(OTHERS) ? "" : plain));
        }
        return words;
    }

    private static void add(List<String> words, boolean hasNames, Map<String, List<Grant>> byClient) {
        if (words.isEmpty()) {
            return;
        }
        Role role = Stream.of(Role.values())
                .filter(one -> words.size() > 1 && one.name().equalsIgnoreCase(words.get(1)))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "write CLIENT ROLE [PREFIX...], where the role is none, read, write or admin"));
        List<String> prefixes = words.size() == 2 ? List.of("") : words.subList(2, words.size());
        if (!prefixes.equals(List.of("")) && (!hasNames || role == Role.NONE)) {
            throw new IllegalArgumentException(
                    hasNames
                            ? "the role none takes no prefix"
                            : "this service has no names, so a role takes no prefix");
        }
        if (prefixes.stream().anyMatch(prefix -> prefix.matches("(?i)read|write|admin"))) {
            throw new IllegalArgumentException(
                    "a line takes one role, which includes the lower ones. If the second is a prefix, end it with a separator");
        }
        List<Grant> grants = byClient.computeIfAbsent(words.get(0), client -> new ArrayList<>());
        if (grants.stream().anyMatch(grant -> (grant.role() == Role.NONE) != (role == Role.NONE))) {
            throw new IllegalArgumentException("this client has both none and another role: remove one of the lines");
        }
        prefixes.forEach(prefix -> grants.add(new Grant(role, prefix)));
    }

    /** With these clients as administrators, unless the file names them. */
    Roles withAdmins(List<String> admins) {
        Map<String, List<Grant>> all = new TreeMap<>(byClient);
        admins.forEach(admin -> all.putIfAbsent(admin, List.of(new Grant(Role.ADMIN, ""))));
        return new Roles(all, others);
    }

    boolean allows(String client, Need need) {
        for (Grant grant : byClient.getOrDefault(client, others)) {
            if (grant.meets(need)) {
                return true;
            }
        }
        return false;
    }
}
