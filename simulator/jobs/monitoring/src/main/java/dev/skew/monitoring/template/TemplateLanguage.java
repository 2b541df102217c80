package dev.skew.monitoring.template;

import java.util.regex.Pattern;

/** How a deployment fills in a file. */
public enum TemplateLanguage {
  JINJA("render it with Ansible's template module or another Jinja tool"),
  TERRAFORM("render it with templatefile() in terraform console"),
  GO("render it with the program that deploys it, such as gomplate or helmfile"),
  /** Only variables are replaced, so the templates of alerts need no escaping. */
  SUBSTITUTION("fill it in as your deployment does, for example with envsubst");

  private static final Pattern JINJA_NAME =
      Pattern.compile(
          "\\.(j2|jinja2?)(\\.|$)|(^|/)((group|host)_vars|roles/.+/(templates|defaults|vars))/");
  private static final Pattern JINJA_STATEMENT =
      Pattern.compile("\\{%[-+]?\\s*+(if|for|raw|set|include)\\b");
  private static final Pattern ANSIBLE_KEY =
      Pattern.compile("(?m)^(- hosts|  hosts| *+(prometheus|alertmanager)_\\w++):");
  private static final Pattern JINJA_VARIABLE =
      Pattern.compile("\\{\\{-?\\s*+(?!end\\b|else\\b)[a-z_]\\w*+([.\\[(]|\\s*+[|}])");
  private static final Pattern TERRAFORM_DIRECTIVE = Pattern.compile("%\\{~?\\s*+(if|for) ");
  private static final Pattern TERRAFORM_VALUE = Pattern.compile("(?m)^[^#\\n]*\\$\\{\\s*+[a-z]");
  private static final Pattern GO_ESCAPE = Pattern.compile("\\{\\{-?\\s*+(`|\"[^\"{]*+\\{\\{)");

  private static final Pattern GO_STATEMENT =
      Pattern.compile("(?m)^ *+\\{\\{-? *+(/\\*|(if|range|with|define) )");

  /** The data that Prometheus and Alertmanager give their own templates. */
  private static final Pattern ALERT_DATA =
      Pattern.compile(
          "\\$(labels|value)\\b|\\.((Common|Group)?(Labels|Annotations)|Alerts|Status|Value)\\b|\\{\\{-? ?template ");

  private final String advice;

  TemplateLanguage(String advice) {
    this.advice = advice;
  }

  /** How to get the plain file. */
  public String advice() {
    return advice;
  }

  /** The language that a file has if it is a template at all. */
  public static TemplateLanguage of(String name, String text) {
    if (JINJA_NAME.matcher(name).find()
        || (text.contains("{%") && JINJA_STATEMENT.matcher(text).find())) {
      return JINJA;
    }
    if (name.endsWith(".tftpl")
        || (text.contains("%{") && TERRAFORM_DIRECTIVE.matcher(text).find())
        || (text.contains("${") && TERRAFORM_VALUE.matcher(text).find())) {
      return TERRAFORM;
    }
    if (!text.contains("{{")) {
      return SUBSTITUTION;
    }
    if (ANSIBLE_KEY.matcher(text).find()
        || (name.contains("templates/") && JINJA_VARIABLE.matcher(text).find())) {
      return JINJA;
    }
    return GO_ESCAPE.matcher(text).find() || !ALERT_DATA.matcher(text).find() ? GO : SUBSTITUTION;
  }

  /** Whether a text has a statement or an escape, which neither YAML nor an alert would have. */
  public boolean isEvidentIn(String text) {
    return switch (this) {
      case JINJA -> JINJA_STATEMENT.matcher(text).find();
      case TERRAFORM -> TERRAFORM_DIRECTIVE.matcher(text).find();
      case GO -> GO_ESCAPE.matcher(text).find() || GO_STATEMENT.matcher(text).find();
      case SUBSTITUTION -> false;
    };
  }
}
