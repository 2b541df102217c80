package dev.skew.system.postgres.psql;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;

/**
 * A statement of the application, in which only the values and the selected columns can vary.
 *
 * @param rowBytes the mean size of the rows that its plan produces
 * @param conditions the value that each column must have, in the order of the statement
 */
record OrdersStatement(Verb verb, int rowBytes, Map<String, String> conditions) {

  enum Verb {
    SELECT,
    INSERT,
    UPDATE,
    DELETE
  }

  /** The pattern matches a statement's tokens in lowercase, with empty strings. */
  private record Form(Verb verb, int rowBytes, String pattern) {}

  private static final String WHERE =
      "( where (id = ''( and value = '')?|value = ''( and id = '')?))?";

  private static final List<Form> FORMS =
      List.of(
          new Form(Verb.SELECT, 120, "select (\\*|id , value) from orders" + WHERE),
          new Form(Verb.SELECT, 9, "select id from orders" + WHERE),
          new Form(Verb.SELECT, 111, "select value from orders" + WHERE),
          new Form(Verb.UPDATE, 38, "update orders set value = ''" + WHERE),
          new Form(Verb.DELETE, 6, "delete from orders" + WHERE),
          new Form(
              Verb.INSERT,
              64,
              "insert into orders \\( id , value \\) values \\( '' , '' \\)"
                  + " on conflict \\( id \\) do update set value = (''|excluded \\. value)"));

  /** Returns empty if the application has no such statement. */
  static Optional<OrdersStatement> parse(List<Token> tokens) {
    String shape = shapeOf(tokens);
    return FORMS.stream()
        .filter(form -> shape.matches(form.pattern()))
        .findFirst()
        .map(form -> new OrdersStatement(form.verb(), form.rowBytes(), conditionsOf(tokens)));
  }

  private static String shapeOf(List<Token> tokens) {
    StringJoiner shape = new StringJoiner(" ");
    for (Token token : tokens) {
      if (token.text().matches("\\$\\d+")) {
        throw new SqlError("there is no parameter " + token.text()).at(token.start());
      }
      shape.add(token.kind() == Token.Kind.STRING ? "''" : token.text().toLowerCase(Locale.ROOT));
    }
    return shape.toString().replace("public . ", "");
  }

  /** Each condition has four tokens: WHERE or AND, a column, the equals sign and a string. */
  private static Map<String, String> conditionsOf(List<Token> tokens) {
    Map<String, String> conditions = new LinkedHashMap<>();
    for (int i = 0; i + 3 < tokens.size(); i++) {
      Token keyword = tokens.get(i);
      Token column = tokens.get(i + 1);
      Token value = tokens.get(i + 3);
      if ((keyword.is("where") || keyword.is("and")) && value.kind() == Token.Kind.STRING) {
        conditions.put(column.value(), value.value());
      }
    }
    return conditions;
  }
}
