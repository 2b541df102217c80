package dev.skew.serve.people;

import dev.skew.kernel.text.JsonObject;
import java.time.Instant;
import java.util.List;

/** An account on a server. */
public record Person(String name, PersonRole role, Instant created, List<Token> tokens) {

  /** A personal token, of which only the hash is known. */
  public record Token(String id, String hash, String label, Instant created) {
    public void writeTo(JsonObject json) {
      json.put("id", id).put("label", label).put("created", created.toString());
    }
  }

  public Person {
    tokens = List.copyOf(tokens);
  }

  public void writeTo(JsonObject json) {
    json.put("name", name)
        .put("role", role.label())
        .put("created", created.toString())
        .putObjects("tokens", tokens, (out, token) -> token.writeTo(out));
  }
}
