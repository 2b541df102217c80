package dev.skew.system.pekko.node;

import java.util.ArrayDeque;
import org.apache.pekko.Done;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.SourceShape;
import org.apache.pekko.stream.stage.AbstractOutHandler;
import org.apache.pekko.stream.stage.AsyncCallback;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.jspecify.annotations.Nullable;

/** A source of the elements that the simulation offers, also before its stream has started. */
final class Feed<T> extends GraphStage<SourceShape<T>> {

  private final Outlet<T> out = Outlet.create("feed.out");
  private final SourceShape<T> shape = SourceShape.of(out);
  private final ArrayDeque<T> waiting = new ArrayDeque<>();
  private @Nullable AsyncCallback<Done> wakeUp;
  private boolean isComplete;

  void offer(T element) {
    if (!isComplete) {
      waiting.add(element);
      wake();
    }
  }

  void complete() {
    isComplete = true;
    wake();
  }

  private void wake() {
    if (wakeUp != null) {
      wakeUp.invoke(Done.done());
    }
  }

  @Override
  public SourceShape<T> shape() {
    return shape;
  }

  @Override
  public GraphStageLogic createLogic(Attributes attributes) {
    return new Logic();
  }

  private final class Logic extends GraphStageLogic {

    Logic() {
      super(shape);
      setHandler(
          out,
          new AbstractOutHandler() {
            @Override
            public void onPull() {
              emitNext();
            }
          });
    }

    @Override
    public void preStart() {
      wakeUp = createAsyncCallback(done -> emitNext());
    }

    @Override
    public void postStop() {
      isComplete = true;
      wakeUp = null;
    }

    private void emitNext() {
      if (!waiting.isEmpty() && isAvailable(out)) {
        push(out, waiting.remove());
      }
      if (waiting.isEmpty() && isComplete) {
        completeStage();
      }
    }
  }
}
