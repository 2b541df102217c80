package dev.skew.world.service;

/** Requests from outside the graph, such as a batch job, a noisy neighbor or an ad hoc query. */
final class ExternalLoad {
  private static final ServiceRequest REQUEST = new ServiceRequest(-1, "", "", false, false);
  private static final double NANOS_PER_SECOND = 1e9;

  /** With sampled traffic, the most simulated requests per second and instance. */
  private static final int SAMPLES_PER_SECOND = 30;

  private final ServiceContext context;
  private final RequestProcessor processor;
  private boolean isRunning;

  ExternalLoad(ServiceContext context, RequestProcessor processor) {
    this.context = context;
    this.processor = processor;
  }

  /** Starts the load if a fault asks for it. */
  void update() {
    if (!isRunning && rate() > 0) {
      isRunning = true;
      scheduleNext();
    }
  }

  private double rate() {
    return context.service().trouble().extraPerSecond();
  }

  private int weight() {
    return context.isSampled()
        ? (int) Math.ceil(rate() / context.replicas() / SAMPLES_PER_SECOND)
        : 1;
  }

  private void scheduleNext() {
    double spacing = weight() > 1 ? weight() : context.random.nextExponential();
    context.after((long) (spacing * NANOS_PER_SECOND * context.replicas() / rate()), this::send);
  }

  private void send() {
    isRunning = rate() > 0;
    if (isRunning) {
      processor.onCall(
          null,
          new ServiceMessage.Call(context.nextCallId(), REQUEST, 1, 0, Envelope.of(weight())));
      scheduleNext();
    }
  }
}
