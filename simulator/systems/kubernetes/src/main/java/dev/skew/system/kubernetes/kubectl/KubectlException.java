package dev.skew.system.kubernetes.kubectl;

import dev.skew.rehearse.shell.Turn;
import dev.skew.system.kubernetes.api.ApiException;
import dev.skew.system.kubernetes.api.StatusReason;
import java.util.function.Supplier;

/** A failed call, with the message that kubectl prints. */
public final class KubectlException extends RuntimeException {

  /** The error suffix for queries about the control plane's health. */
  static final String NO_CONTROL_PLANE =
      " is not supported in the simulation: the control plane is always available and does not use the simulated etcd; use kubectl get nodes or etcdctl endpoint health --cluster";

  private static final long serialVersionUID = 1L;

  private final StatusReason reason;
  private final String detail;

  KubectlException(String message) {
    this(StatusReason.BadRequest, "", message);
  }

  private KubectlException(StatusReason reason, String prefix, String detail) {
    super(prefix + detail);
    this.reason = reason;
    this.detail = detail;
  }

  /** The reason with which the API reports the same failure. */
  public StatusReason reason() {
    return reason;
  }

  /** The message without the prefix of kubectl. */
  public String detail() {
    return detail;
  }

  static KubectlException error(String message) {
    return new KubectlException(StatusReason.BadRequest, "error: ", message);
  }

  static KubectlException badRequest(String message) {
    return new KubectlException(
        StatusReason.BadRequest, "Error from server (BadRequest): ", message);
  }

  static KubectlException unsupported(String what) {
    return error(what + " is not supported in the simulation");
  }

  /** The kubelet at an address does not answer. */
  public static KubectlException unreachable(String ip) {
    return new KubectlException(
        StatusReason.InternalError,
        "Error from server: ",
        "error dialing backend: dial tcp " + ip + ":10250: i/o timeout");
  }

  static KubectlException notRunning(String container) {
    return error("unable to upgrade connection: container not found (\"" + container + "\")");
  }

  /** Runs a step, and prints its failure. */
  static Turn guard(Supplier<Turn> step) {
    try {
      return step.get();
    } catch (KubectlException e) {
      return Turn.fail(1, String.valueOf(e.getMessage()));
    } catch (ApiException e) {
      String prefix =
          switch (e.reason()) {
            case Invalid -> "";
            case BadRequest -> "error: ";
            default -> "Error from server (" + e.reason() + "): ";
          };
      return Turn.fail(1, prefix + e.getMessage());
    }
  }
}
