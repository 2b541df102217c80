package dev.skew.training.room;

import dev.skew.kernel.text.JsonObject;
import java.util.List;
import java.util.stream.Stream;

/** A person who has joined a hosted drill. Field names are part of the journal format. */
public record Participant(String name, List<IncidentRole> roles) {

  public Participant {
    roles = roles.stream().distinct().sorted().toList();
  }

  public List<String> roleLabels() {
    return roles.stream().map(IncidentRole::label).toList();
  }

  public void writeTo(JsonObject json, boolean isOnline, boolean isWithdrawn) {
    json.put("name", name)
        .put("roles", roleLabels())
        .put("online", isOnline && !isWithdrawn)
        .put("withdrawn", isWithdrawn);
  }

  Participant with(IncidentRole role) {
    return new Participant(name, Stream.concat(roles.stream(), Stream.of(role)).toList());
  }

  Participant without(IncidentRole role) {
    return new Participant(name, roles.stream().filter(each -> each != role).toList());
  }
}
