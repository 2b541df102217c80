package dev.skew.house;

import java.lang.reflect.Member;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Prints the signatures of the named classes, from which to choose lines for {@code api.txt}.
 *
 * <p>Each type is one {@link ApiEntry}, followed by indented entries for its supertypes and
 * members.
 */
final class ApiListing {

  private static final String ROOT = "dev.skew.";

  private static final Set<String> OBJECT_MEMBERS = new ApiType(Object.class).members().keySet();

  private ApiListing() {}

  public static void main(String[] names) throws ClassNotFoundException {
    for (String name : names) {
      lines(List.of(load(name))).forEach(System.out::println);
    }
  }

  static Class<?> load(String name) throws ClassNotFoundException {
    return Class.forName(name, false, ApiListing.class.getClassLoader());
  }

  /** Lists these types only: a type in one of their signatures is offered separately. */
  static List<String> lines(List<Class<?>> types) {
    List<String> lines = new ArrayList<>();
    for (Class<?> each : types) {
      ApiType type = new ApiType(each);
      lines.add(type.entry().line());
      Stream.concat(
              type.supertypes().stream()
                  .filter(supertype -> !isImplied(each, supertype))
                  .sorted(Comparator.comparing(Class::getName))
                  .map(type::entry),
              apiMembers(type).stream().map(type::entry))
          .forEach(entry -> lines.add("  " + entry.line()));
    }
    return lines;
  }

  /** Whether the kind of the type already implies the supertype. */
  private static boolean isImplied(Class<?> type, Class<?> supertype) {
    Class<?> base = type.isEnum() ? Enum.class : Record.class;
    return supertype == Object.class
        || (base.isAssignableFrom(type) && supertype.isAssignableFrom(base));
  }

  /** The members that Skew declares, and all that a subclass must implement. */
  private static List<Member> apiMembers(ApiType type) {
    List<Member> apiMembers = new ArrayList<>();
    type.members()
        .forEach(
            (name, member) -> {
              boolean own =
                  member.getDeclaringClass().getName().startsWith(ROOT)
                      && !member.isSynthetic()
                      && (name.startsWith("<init>") || !OBJECT_MEMBERS.contains(name));
              if (own || (type.entry().isOpen() && type.entry(member).is("abstract"))) {
                apiMembers.add(member);
              }
            });
    return apiMembers;
  }
}
