package dev.skew.system.kubernetes.kubectl;

import dev.skew.rehearse.shell.FileSource;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Toolbox;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The simulated kubectl. */
public final class KubectlTools implements Toolbox {

  static final String USAGE =
      """
      kubectl get pods|nodes|deployments|sts|rs|svc|ep|pvc|pv|events [NAME] [-l 'app in (etcd,mysql)'] [-w]
      kubectl get TYPE [-o wide|yaml|json|name|jsonpath=TEMPLATE|custom-columns=SPEC] [--no-headers]
      kubectl get TYPE [--field-selector status.phase=Running] [--sort-by PATH] [--show-labels]
      kubectl config current-context|get-contexts
      kubectl events [--for pod/NAME] [--types Warning]
      kubectl describe pod|node|deployment|statefulset NAME
      kubectl top pods|nodes [--sort-by cpu|memory]
      kubectl logs POD|-l SELECTOR [--previous] [--since 5m] [--tail N] [--timestamps] [-f]
      kubectl exec [-it] POD -- COMMAND       etcdctl, mysql, nodetool, kill -TERM 1 ...
      kubectl wait --for=condition=Ready pod/NAME [--timeout 30s]
      kubectl cordon|uncordon NODE            remove from or return to load balancing
      kubectl drain NODE [--force]            cordon and quarantine a store node, until uncordon
      kubectl delete pod POD                  restart the pod, if its machine is up
      kubectl delete pvc/data-POD pod/POD     restart a store node with an empty disk
      kubectl rollout status|history|undo|restart statefulset/NAME
      kubectl set image statefulset/store store=registry.example/store:v2.1.0
      kubectl set env deployment/NAME --list
      kubectl set env deployment/NAME VARIABLE=VALUE    VARIABLE- restores the configured value
          [CALLEE_]TIMEOUT=2s|none  [CALLEE_]RETRIES=0  [CALLEE_]RETRY_BUDGET=20%
          [CALLEE_]CIRCUIT_BREAKER=auto|open|closed  [CALLEE_]CACHE=off|on|stale
          [CALLEE_]CACHE_ON_ERROR=keep|delete  IDEMPOTENCY=on|off  LOAD_SHEDDING_LIMIT=10
          LOAD_SHEDDING=none|queue-length|codel|non-critical  ADMIT=25%  DEADLINE_PROPAGATION=on|off
          [CALLEE_]POOL_SIZE=20  [CALLEE_]POOL_WAIT=2s    if the edge has a pool
          FREEZE_WRITES[_TARGET]=all|non-critical|off    on api-server
      kubectl scale deployment api-server --replicas=0     freeze client writes
      kubectl patch deployment api-server -p '{"spec":{"replicas":0}}'
      """;

  @Override
  public List<ToolSpec> tools() {
    return List.of(
        new ToolSpec(
                "kubectl",
                "inspect and manage nodes and pods",
                USAGE,
                ToolSpec.BASTION,
                Kubectl::new)
            .completing(KubectlTools::candidates));
  }

  @Override
  public List<FileSource> files(ToolSpec.Session session) {
    return List.of(new ManifestFiles(session));
  }

  private static List<String> candidates(ToolSpec.Session session, List<String> before) {
    View view = Kubectl.view(session, Map.of());
    if (before.isEmpty()) {
      return Kubectl.commands(view);
    }
    List<String> words = new ArrayList<>(Kubectl.options(view, before.get(0)).names());
    words.addAll(view.candidates(before));
    return words;
  }
}
