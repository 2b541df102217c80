package dev.skew.system.kubernetes.control;

import dev.skew.system.kubernetes.api.ApiServer;
import dev.skew.system.kubernetes.api.Deployment;

/** Rolls out the template of each deployment. */
final class DeploymentController implements Controller {
  private final ApiServer api;

  DeploymentController(ApiServer api) {
    this.api = api;
  }

  @Override
  public void sync() {
    for (Deployment deployment : api.store().all(Deployment.class)) {
      new Rollout(api, deployment).step();
      new DeploymentProgress(api.store(), deployment).update();
    }
  }
}
