package dev.skew.system.kubernetes.kubectl;

import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.Turn;
import dev.skew.system.kubernetes.api.ApiObject;
import dev.skew.system.kubernetes.api.Node;
import dev.skew.system.kubernetes.api.Taint;
import dev.skew.system.kubernetes.api.Trees;
import dev.skew.world.fault.Mitigation;
import dev.skew.world.fault.grammar.ChaosLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@code kubectl cordon}, {@code uncordon} and {@code taint} on a simulated cluster. */
record NodeCommands(ApiClient client) {

  static final Options TAINT = ApiClient.OPTIONS.flags("--overwrite");

  private static final Pattern CHANGE =
      Pattern.compile("(" + Updates.KEY + ")(?:=(" + Updates.VALUE + "))?(?::(\\w+))?(-)?");
  private static final List<String> EFFECTS =
      List.of(Taint.NO_SCHEDULE, Taint.PREFER_NO_SCHEDULE, Taint.NO_EXECUTE);

  Turn cordon(List<String> words, boolean cordons) {
    String verb = cordons ? "cordoned" : "uncordoned";
    Mitigation action = cordons ? new Mitigation.Cordon() : new Mitigation.Uncordon();
    return Request.each(
        request().nodes(words),
        node ->
            ((Node) client.object(node)).spec().isUnschedulable() == cordons
                ? Turn.print(node.reference() + " already " + verb + client.dryRunSuffix())
                : client.perform(
                    ChaosLine.chaos(action).on(node.name()),
                    node.reference() + " " + verb + client.dryRunSuffix()));
  }

  Turn taint(List<String> words) {
    Predicate<String> isChange = word -> Request.isAssignment(word) || word.contains(":");
    List<String> changes = words.stream().filter(isChange).toList();
    if (changes.isEmpty()) {
      throw KubectlException.error("at least one taint update is required");
    }
    return Request.each(
        request().targets(words.stream().filter(isChange.negate()).toList()),
        target -> taint(client.object(target), changes));
  }

  private Turn taint(ApiObject<?> object, List<String> changes) {
    if (!(object instanceof Node node)) {
      throw KubectlException.error(
          "invalid resource type "
              + object.key().kind().singular()
              + ", only node types are supported");
    }
    List<Taint> taints = new ArrayList<>(node.spec().taints());
    changes.forEach(change -> change(node, taints, change));
    long removals = changes.stream().filter(change -> change.endsWith("-")).count();
    String verb = taintVerb(removals, changes);
    List<?> items = taints.stream().map(ClusterObjects::taint).toList();
    return client.patch(node, Trees.nest(List.of("spec", "taints"), items), verb, verb);
  }

  private String taintVerb(long removals, List<String> changes) {
    if (removals == changes.size()) {
      return "untainted";
    }
    return removals > 0 || request().args().has("--overwrite") ? "modified" : "tainted";
  }

  private void change(Node node, List<Taint> taints, String text) {
    Matcher change = CHANGE.matcher(text);
    if (!change.matches() || (change.group(3) == null && change.group(4) == null)) {
      throw KubectlException.error(
          "invalid taint spec: "
              + text
              + "; expected KEY[=VALUE]:EFFECT, or KEY[:EFFECT]- to remove");
    }
    String key = change.group(1);
    String effect = change.group(3);
    if (effect != null && !EFFECTS.contains(effect)) {
      throw KubectlException.error(
          "invalid taint effect: " + effect + ", unsupported taint effect");
    }
    Taint taint =
        new Taint(key, Objects.toString(change.group(2), ""), Objects.toString(effect, ""));
    if (taint.isManaged()) {
      throw KubectlException.error(
          "the taint " + key + " follows from the state of the node, and cannot be changed");
    }
    boolean existed =
        taints.removeIf(
            each -> each.key().equals(key) && (effect == null || each.effect().equals(effect)));
    if (change.group(4) != null && !existed) {
      throw KubectlException.error(
          "taint \"" + text.substring(0, text.length() - 1) + "\" not found");
    }
    if (change.group(4) == null) {
      if (existed && !request().args().has("--overwrite")) {
        throw KubectlException.error(
            "node %s already has %s taint(s) with same effect(s) and --overwrite is false"
                .formatted(node.name(), key));
      }
      taints.add(0, taint);
    }
  }

  private Request request() {
    return client.request();
  }
}
