package dev.skew.system.pekko.node;

import com.typesafe.config.Config;
import dev.skew.system.pekko.process.StoredData.Serialized;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.cluster.ddata.DurableStore;
import org.apache.pekko.cluster.ddata.DurableStore.DurableDataEnvelope;
import scala.jdk.javaapi.CollectionConverters;

/** Keeps the durable keys of Distributed Data on the machine's disk, in place of LMDB. */
public final class DiskDataStore extends AbstractActor {

  private final Storage storage = new Storage(getContext().getSystem());
  private final SortedMap<String, Serialized> stored =
      PekkoProgram.current().host().disk().directory(getSelf().path().parent().name());

  /** The replicator calls this constructor by reflection. */
  public DiskDataStore(Config config) {}

  @Override
  public Receive createReceive() {
    return receiveBuilder()
        .matchEquals(DurableStore.LoadAll$.MODULE$, request -> onLoadAll())
        .match(DurableStore.Store.class, this::onStore)
        .build();
  }

  private void onLoadAll() {
    Map<String, DurableDataEnvelope> data = new LinkedHashMap<>();
    stored.forEach((key, value) -> data.put(key, (DurableDataEnvelope) storage.deserialize(value)));
    if (!data.isEmpty()) {
      getSender()
          .tell(
              new DurableStore.LoadData(
                  scala.collection.immutable.Map.from(CollectionConverters.asScala(data))),
              getSelf());
    }
    getSender().tell(DurableStore.LoadAllCompleted$.MODULE$, getSelf());
  }

  private void onStore(DurableStore.Store store) {
    stored.put(store.key(), storage.serialize(store.data()));
    if (store.reply().isDefined()) {
      DurableStore.StoreReply reply = store.reply().get();
      reply.replyTo().tell(reply.successMsg(), getSelf());
    }
  }
}
