package dev.skew.serve.cli;

import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a YAML file is about, which its outermost keys tell. */
enum FileKind {
  SCENARIO,
  /** Alerting and recording rules, as Prometheus has them. */
  RULES,
  /** What promtool runs. */
  RULE_TESTS,
  /** An Alertmanager's configuration. */
  ROUTING,
  /** A monitoring profile. */
  PROFILE,
  /** What the truth debt ledger prices. */
  DECISION,
  /** What to do when something has gone wrong. */
  RUNBOOK;

  private static final Pattern KEY = Pattern.compile("^(\\w+) *:", Pattern.MULTILINE);

  /** A file that is none of the others is a scenario, whose reader says what it lacks. */
  static FileKind of(String text) {
    Set<String> keys = new HashSet<>();
    Matcher key = KEY.matcher(text);
    while (key.find()) {
      keys.add(key.group(1));
    }
    if (keys.contains("groups")) {
      return RULES;
    }
    if (keys.contains("rule_files")) {
      return RULE_TESTS;
    }
    if (keys.contains("decision")) {
      return DECISION;
    }
    if (keys.contains("runbook")) {
      return RUNBOOK;
    }
    return keys.contains("receivers") ? ROUTING : SCENARIO;
  }
}
