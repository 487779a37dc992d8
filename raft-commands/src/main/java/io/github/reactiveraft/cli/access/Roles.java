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
 * The roles of clients, from a file with lines {@code CLIENT ROLE [PREFIX…]}; see {@code docs/operate/server.md}.
 * Immutable.
 */
final class Roles {

    private static final String OTHERS = "*";
    private static final String ALL_NAMES = "";

    /** In quotes, a comment, or anything else up to the next separator. */
    private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"(?![^\\s,])|(#(?:\\s.*|$))|([^\\s,]+)");

    /**
     * What needs no quotes. This leaves out the comments, wildcards, negations and variables of other formats: read as
     * prefixes, they would allow other names than the line seems to say.
     */
    private static final Pattern PLAIN = Pattern.compile("(?!//)[\\p{L}\\p{N}_./][\\p{L}\\p{M}\\p{N}_./:@+=~-]*");

    /** As prefixes, these would be allowed, together with the words that follow them. */
    private static final Pattern KEYWORD = Pattern.compile("(?i)none|read|write|admin|except|not|deny");

    private final Map<String, List<Grant>> byClient;
    private final List<Grant> others;

    /** @param prefix empty for all names */
    private record Grant(Role role, String prefix) {

        boolean meets(RequiredRole need) {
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
        return new Roles(Map.of(), List.of(new Grant(Role.WRITE, ALL_NAMES)));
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
        if (line.strip().startsWith("#")) {
            return words;
        }
        if (line.strip().startsWith(",") && !line.matches("[\\s,]*")) {
            throw new IllegalArgumentException("the client is missing: write CLIENT ROLE [PREFIX...]");
        }
        for (Matcher word = WORD.matcher(line); word.find() && word.group(2) == null; ) {
            String quoted = word.group(1);
            if (quoted != null && quoted.isBlank()) {
                throw new IllegalArgumentException("word " + (words.size() + 1) + " is empty: for all names, write *");
            }
            words.add(quoted != null ? quoted : plain(word.group(3), words.size()));
        }
        return words;
    }

    /** @param position 0 for the client, 1 for the role, and from then on a prefix */
    private static String plain(String word, int position) {
        if (word.equals(OTHERS)) {
            return position == 0 ? OTHERS : ALL_NAMES;
        }
        if (!PLAIN.matcher(word).matches()) {
            throw new IllegalArgumentException("word " + (position + 1) + " is no plain name: separate words by spaces,"
                    + " begin a comment with # and a space, and put unusual names in straight double quotes. There are"
                    + " no wildcards and no exceptions");
        }
        if (position == 0 && (word.endsWith(":") || word.endsWith("="))) {
            throw new IllegalArgumentException("write CLIENT ROLE [PREFIX...], with only spaces between them");
        }
        if (position > 1 && KEYWORD.matcher(word).matches()) {
            throw new IllegalArgumentException("a line takes one client and one role, which includes the lower ones,"
                    + " and no exceptions. If word " + (position + 1) + " is a prefix, put it in double quotes");
        }
        return word;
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
        List<String> prefixes = words.size() == 2 ? List.of(ALL_NAMES) : words.subList(2, words.size());
        if (!prefixes.equals(List.of(ALL_NAMES)) && (!hasNames || role == Role.NONE)) {
            throw new IllegalArgumentException(
                    hasNames
                            ? "the role none takes no prefix"
                            : "this service has no names, so a role takes no prefix");
        }
        if (prefixes.size() > 1 && prefixes.contains(ALL_NAMES)) {
            throw new IllegalArgumentException("a * allows all names: remove it, or the prefixes beside it");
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
        admins.forEach(admin -> all.putIfAbsent(admin, List.of(new Grant(Role.ADMIN, ALL_NAMES))));
        return new Roles(all, others);
    }

    boolean allows(String client, RequiredRole need) {
        for (Grant grant : byClient.getOrDefault(client, others)) {
            if (grant.meets(need)) {
                return true;
            }
        }
        return false;
    }
}
