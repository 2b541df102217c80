package dev.skew.serve.journal;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import com.typesafe.config.Config;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.serialization.SerializerWithStringManifest;
import org.apache.pekko.serialization.jackson.JacksonObjectMapperProvider;

/** Stores journal entries as CBOR under type names that do not depend on Java class names. */
public final class JournalSerializer extends SerializerWithStringManifest {

  /** Stored with every entry. */
  private static final int ID = 1936419377;

  private final ObjectMapper mapper;
  private final Map<String, Class<?>> types = new HashMap<>();
  private final Map<Class<?>, String> names = new HashMap<>();

  /** Called by Pekko. */
  public JournalSerializer(ExtendedActorSystem system) throws ClassNotFoundException {
    mapper =
        JacksonObjectMapperProvider.get(system)
            .getOrCreate("jackson-cbor", Optional.of(new CBORFactory()));
    Config table = system.settings().config().getConfig("skew-journal-types");
    for (String name : table.root().keySet()) {
      Class<?> type = Class.forName(table.getString(name));
      types.put(name, type);
      names.put(type, name);
    }
  }

  @Override
  public int identifier() {
    return ID;
  }

  @Override
  public String manifest(Object entry) {
    return Objects.requireNonNull(
        names.get(entry.getClass()), () -> entry.getClass() + " is not in skew-journal-types");
  }

  @Override
  public byte[] toBinary(Object entry) {
    try {
      return mapper.writeValueAsBytes(entry);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public Object fromBinary(byte[] bytes, String name) {
    Class<?> type = types.get(name);
    if (type == null) {
      return new UnreadableEntry("a journal entry has the unknown type " + name);
    }
    try {
      return mapper.readValue(bytes, type);
    } catch (IOException e) {
      return new UnreadableEntry("a journal entry of type " + name + " is damaged");
    }
  }
}
