package dev.skew.system.kubernetes.rest;

import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.RemoteApi;
import dev.skew.system.kubernetes.api.StatusReason;

/** Registers the Kubernetes API of a sandbox. */
public final class RestApi implements RemoteApi {

  @Override
  public String name() {
    return "kubernetes";
  }

  @Override
  public Server open(Hosts hosts, Clock clock) {
    return new RestServer(hosts, clock);
  }

  @Override
  public Response error(int status, String message) {
    return StatusException.of(StatusReason.of(status), message).response();
  }
}
