package dev.skew.setup.draft;

import dev.skew.kernel.text.Listing;
import dev.skew.rehearse.init.Decision;
import dev.skew.rehearse.init.Decision.Choice;
import dev.skew.rehearse.init.Decision.Kind;
import dev.skew.rehearse.init.Notes;
import dev.skew.setup.question.Weights;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The ready answers to the questions of a draft, under the user's own names. */
final class Decisions {
  private static final int MAX_CANDIDATES = 6;
  private static final int MAX_LISTED_NAMES = 40;

  private Decisions() {}

  static Decision call(Node caller, Node callee) {
    String pair = caller.pair(callee);
    return new Decision(
        Kind.CALL,
        pair,
        "Does %s need %s?".formatted(caller.ownName, callee.ownName),
        List.of(
            Choice.of("Yes, it fails without it", pair + "=required"),
            Choice.of("It calls it, but can do without it", pair + "=optional"),
            Choice.of("It does not call it", pair + "=none")));
  }

  static Decision route(Node ingress, Node backend) {
    return yesOrNo(ingress.pair(backend), "Do users call %s?".formatted(backend.ownName));
  }

  /** Takes the backends of an ingress, the likeliest first. */
  static Decision busiest(Node ingress, List<Node> backends) {
    return new Decision(
        Kind.SYSTEM,
        ingress.ownName,
        "Where do most requests to %s go?".formatted(ingress.ownName),
        backends.stream()
            .limit(MAX_CANDIDATES)
            .map(each -> Choice.of(each.ownName, ingress.pair(each) + "=60%"))
            .toList());
  }

  static Decision consumer(Node broker, Node consumer) {
    return yesOrNo(
        broker.pair(consumer),
        "Does %s consume messages from %s?".formatted(consumer.ownName, broker.ownName));
  }

  private static Decision yesOrNo(String pair, String prompt) {
    return new Decision(
        Kind.CALL,
        pair,
        prompt,
        List.of(Choice.of("Yes", pair + "=required"), Choice.of("No", pair + "=none")));
  }

  static Decision entry(List<Node> candidates) {
    return new Decision(
        Kind.SYSTEM,
        "entry",
        "Which service do users call?",
        candidates.stream()
            .limit(MAX_CANDIDATES)
            .map(each -> Choice.of(each.ownName, each.ownName + "=entry"))
            .toList());
  }

  /**
   * Asks what reaches a node.
   *
   * @param callers the likeliest first
   */
  static Decision unreached(Node node, Node ingress, List<Node> callers) {
    List<Choice> choices = new ArrayList<>();
    callers.stream()
        .limit(MAX_CANDIDATES)
        .forEach(
            each ->
                choices.add(Choice.of(each.ownName + " calls it", each.pair(node) + "=required")));
    if (node.role() == Node.Role.APPLICATION) {
      choices.add(Choice.of("Users call it", ingress.pair(node) + "=required"));
      node.calls().stream()
          .map(each -> each.to)
          .filter(Node::carriesMessages)
          .forEach(
              each ->
                  choices.add(
                      Choice.of(
                          "It consumes messages from " + each.ownName,
                          each.pair(node) + "=required")));
      choices.add(Choice.of("It is a background job", node.ownName + "=job"));
    }
    choices.add(leaveOut(node));
    return new Decision(
        Kind.UNREACHED,
        node.ownName,
        "No request or job reaches %s. What uses it?".formatted(node.ownName),
        choices);
  }

  static Decision schedule(Node node) {
    return new Decision(
        Kind.COMPONENT,
        node.ownName,
        "Is %s a background job?".formatted(node.ownName),
        List.of(Choice.of("Yes", node.ownName + "=job"), leaveOut(node)));
  }

  private static Choice leaveOut(Node node) {
    return Choice.of("Leave it out", node.ownName + "=none");
  }

  static Decision product(Node database, List<String> kinds) {
    Stream<Choice> products =
        kinds.stream().map(each -> Choice.of(each, database.ownName + "=" + each));
    return new Decision(
        Kind.COMPONENT,
        database.ownName,
        "Which product is the database %s?".formatted(database.ownName),
        Stream.concat(products, Stream.of(leaveOut(database))).toList());
  }

  static Decision simulatedDatabase(String name, String title) {
    return new Decision(
        Kind.COMPONENT,
        name,
        "Should %s be the one %s that is simulated?".formatted(name, title),
        List.of(Choice.of("Yes", name + "=" + title.toLowerCase(Locale.ROOT))));
  }

  static Decision missingDatabase(Node caller, String kind) {
    return new Decision(
        Kind.COMPONENT,
        caller.ownName,
        "Does %s use a database?".formatted(caller.ownName),
        List.of(Choice.of("Yes, " + kind, "db=" + kind, caller.ownName + ":db=required")));
  }

  static Decision unknownHost(Node caller, String name) {
    String call = caller.ownName + ":" + name + "=required";
    return new Decision(
        Kind.COMPONENT,
        name,
        "%s has the address of %s. What is that?".formatted(caller.ownName, name),
        List.of(
            Choice.of("A service of yours", name + "=application", call),
            Choice.of("An outside service", name + "=external", call)));
  }

  static Decision rate() {
    return new Decision(
        Kind.SYSTEM,
        "users",
        "How many requests per second do users send?",
        Stream.of("1", "10", "100", "1000")
            .map(each -> Choice.of("About " + each, "users=" + each + "/s"))
            .toList());
  }

  static Decision zones() {
    return new Decision(
        Kind.SYSTEM,
        "zones",
        "In how many zones does the system run?",
        Stream.of("1", "2", "3").map(each -> Choice.of(each, "zones=" + each)).toList());
  }

  static Decision addedName(String name) {
    return new Decision(
        Kind.COMPONENT,
        name,
        "Your files have no %s. Is the name a mistake?".formatted(name),
        List.of(Choice.of("Withdraw the correction", name + "=")));
  }

  /** The prompt has a {@code %s} for the subject. */
  static Decision withdrawal(String subject, String prompt) {
    return new Decision(
        Kind.CORRECTION,
        subject,
        prompt.replace("%s", subject),
        List.of(Choice.of("Withdraw the correction", subject + "=")));
  }

  static String isLeftOut(String name) {
    return "a correction leaves out " + name;
  }

  /** Asks about a correction whose names the draft knows. */
  static void askAboutInapplicable(String subject, String reason, Notes notes) {
    String problem = "The correction of %s does not apply: %s".formatted(subject, reason);
    notes.ask(
        Weights.UNUSED_CORRECTION,
        problem,
        "--set %s= withdraws it".formatted(subject),
        withdrawal(subject, problem + "."));
  }

  static void askAboutUnused(String subject, DraftGraph graph, Notes notes) {
    List<String> names = graph.parts().stream().map(DraftGraph.Part::ownName).toList();
    String known = names.isEmpty() ? "" : "; the draft has " + Listing.of(names, MAX_LISTED_NAMES);
    notes.ask(
        Weights.UNUSED_CORRECTION,
        "Corrections that fit nothing in the draft",
        "--set %s= withdraws one%s".formatted(subject, known),
        withdrawal(subject, "The correction of %s fits nothing" + known + "."),
        subject);
  }
}
