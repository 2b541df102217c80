package dev.skew.system.kubernetes.api;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The change cause that a team's tooling gives a revision. It depends only on the two templates, so
 * a faulty revision reads like a harmless one.
 *
 * @param author empty if the annotation names none
 */
public record ChangeCause(String text, String author) {
  public static final String PIPELINE = "deploy-pipeline";
  public static final String ON_CALL = "oncall";
  private static final Pattern SIGNED = Pattern.compile("(.*) \\(by ([\\w-]+)\\)");

  public static ChangeCause parse(String annotation) {
    Matcher signed = SIGNED.matcher(annotation);
    return signed.matches()
        ? new ChangeCause(signed.group(1), signed.group(2))
        : new ChangeCause(annotation, "");
  }

  /** Annotates a workload that gets a new template, unless the change brings its own cause. */
  static Manifest stamp(@Nullable Manifest old, Manifest next, String author) {
    ObjectKind kind = next.key().kind();
    boolean hasRevisions = kind == ObjectKind.DEPLOYMENT || kind == ObjectKind.STATEFUL_SET;
    if (!hasRevisions || isUnchanged(old, next, "spec", "template") || bringsOwnCause(old, next)) {
      return next;
    }
    return next.with(
        List.of("metadata", "annotations", Deployment.CHANGE_CAUSE),
        new ChangeCause(describe(old, next), author).toString());
  }

  private static boolean isUnchanged(@Nullable Manifest old, Manifest next, String... path) {
    return old != null && Objects.equals(old.get(path), next.get(path));
  }

  /** An annotation that is unchanged or names an author is left over from an earlier revision. */
  private static boolean bringsOwnCause(@Nullable Manifest old, Manifest next) {
    String given = annotation(next);
    boolean isNew = old == null || !given.equals(annotation(old));
    return isNew && !given.isEmpty() && parse(given).author.isEmpty();
  }

  private static String annotation(Manifest manifest) {
    return Objects.toString(manifest.get("metadata", "annotations", Deployment.CHANGE_CAUSE), "");
  }

  private static String describe(@Nullable Manifest old, Manifest next) {
    List<String> images = old == null ? List.of() : containers(old).map(Container::image).toList();
    Optional<Container> released =
        containers(next).filter(each -> !images.contains(each.image())).findFirst();
    if (released.isPresent()) {
      return "release " + released.get().tag();
    }
    return isUnchanged(old, next, "spec", "template", "spec") ? "restart" : "configuration change";
  }

  private static Stream<Container> containers(Manifest workload) {
    return ((Scalable) workload.preview()).template().spec().containers().stream();
  }

  @Override
  public String toString() {
    return author.isEmpty() ? text : text + " (by " + author + ")";
  }
}
