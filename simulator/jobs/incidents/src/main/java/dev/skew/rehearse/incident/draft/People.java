package dev.skew.rehearse.incident.draft;

import dev.skew.rehearse.incident.Row;
import dev.skew.rehearse.incident.Timeline;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Tells the names of people, such as Oncall2, from those of hosts. */
final class People {

  private static final Pattern VERB = Pattern.compile(".*(s|ed|ing)|set|ran|took|put|made|froze");

  private People() {}

  /** The names of the actors that look like hosts, as rows would spell them. */
  static Set<String> actorsOf(Timeline timeline) {
    return timeline.rows().stream()
        .map(Row::actor)
        .distinct()
        .flatMap(actor -> Tokenizer.tokens(actor.replace('@', ' ')).stream())
        .filter(token -> token.is(RowToken.HOST))
        .map(RowToken::value)
        .collect(Collectors.toSet());
  }

  /** Turns people into plain words. A name such as etcd-1 is a host even if it is an actor. */
  static Clause unmask(Clause clause, Set<String> actors) {
    List<RowToken> tokens = new ArrayList<>(clause.tokens());
    for (int i = 0; i < tokens.size(); i++) {
      String name = tokens.get(i).value();
      if (tokens.get(i).is(RowToken.HOST)
          && HostNames.groupOf(name).isEmpty()
          && (actors.contains(name) || acts(clause, i))) {
        tokens.set(i, RowToken.of("someone"));
      }
    }
    return tokens.equals(clause.tokens()) ? clause : new Clause(List.copyOf(tokens), clause.mood());
  }

  private static boolean acts(Clause clause, int index) {
    String verb = clause.word(index + 1);
    if (clause.word(index - 1).equals("by")) {
      return isAction(clause.slice(0, index));
    }
    if (index > 0 || clause.word(2).isEmpty()) {
      return false;
    }
    boolean hasObject = !clause.says("auxiliary", 1) && !clause.says("no-object", 2);
    return clause.says("observing", 1)
        || (hasObject
            && VERB.matcher(verb).matches()
            && isAction(clause.slice(1, clause.tokens().size())));
  }

  private static boolean isAction(Clause clause) {
    return Vocabulary.STANDARD.find(clause).stream()
        .anyMatch(mention -> mention.rule().kind() == PhraseRule.Kind.ACTION);
  }
}
