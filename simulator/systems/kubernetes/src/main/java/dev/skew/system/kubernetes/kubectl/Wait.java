package dev.skew.system.kubernetes.kubectl;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.Turn;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@code kubectl wait}. */
record Wait(Request request) {

  static final Options OPTIONS = Request.GLOBAL.values("--for", "--timeout");

  private static final Pattern CONDITION = Pattern.compile("(?i)condition=(\\w+)(?:=(\\w+))?");
  private static final Pattern PATH = Pattern.compile("jsonpath=(\\{.*}|[^=]*)(?:=(.*))?");

  Turn run(List<String> words) {
    String goal = request.args().value("--for", "");
    Predicate<Resource> test = test(goal);
    long deadlineNanos =
        request.nowNanos()
            + Math.min(
                60 * SimTime.MINUTE,
                request.duration("--timeout", Duration.ofSeconds(30)).toNanos());
    List<Resource> targets =
        goal.equals("delete") ? request.find(words).resources() : request.targets(words);
    return Request.each(
        targets, target -> await(target, test, goal.equals("delete"), deadlineNanos));
  }

  private Turn await(
      Resource target, Predicate<Resource> test, boolean isDeletion, long deadlineNanos) {
    Optional<Resource> now =
        request.list(target.kind()).stream()
            .filter(
                each ->
                    each.name().equals(target.name())
                        && each.namespace().equals(target.namespace()))
            .findFirst();
    String identity = "{.metadata.creationTimestamp}{.metadata.uid}";
    boolean isMet =
        isDeletion
            ? now.filter(each -> each.render(identity).equals(target.render(identity))).isEmpty()
            : now.filter(test).isPresent();
    return isMet
        ? Turn.print(target.reference() + " condition met")
        : request.poll(
            deadlineNanos,
            "error: timed out waiting for the condition on "
                + target.kind().singular()
                + "s/"
                + target.name(),
            () -> await(target, test, isDeletion, deadlineNanos));
  }

  private static Predicate<Resource> test(String goal) {
    Matcher condition = CONDITION.matcher(goal);
    Matcher path = PATH.matcher(goal);
    if (condition.matches()) {
      String wanted =
          condition.group(1) + "=" + (condition.group(2) == null ? "true" : condition.group(2));
      return resource ->
          JsonPath.render("{range .status.conditions[*]}{.type}={.status}\n{end}", resource.body())
              .lines()
              .anyMatch(wanted::equalsIgnoreCase);
    }
    if (path.matches()) {
      return resource ->
          path.group(2) == null
              ? !resource.text(path.group(1)).isEmpty()
              : resource.text(path.group(1)).equals(path.group(2));
    }
    if (!goal.equals("delete")) {
      throw KubectlException.error(
          "unrecognized condition: \""
              + goal
              + "\"; expected --for=condition=NAME, --for=jsonpath={PATH}=VALUE or --for=delete");
    }
    return resource -> false;
  }
}
