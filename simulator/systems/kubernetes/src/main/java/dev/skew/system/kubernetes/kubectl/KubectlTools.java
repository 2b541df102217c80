package dev.skew.system.kubernetes.kubectl;

import dev.skew.rehearse.shell.FileSource;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Toolbox;
import dev.skew.rehearse.shell.kubectl.WorkloadOverview;
import java.util.ArrayList;
import java.util.List;

/** The simulated kubectl. */
public final class KubectlTools implements Toolbox, WorkloadOverview {

  static final String USAGE =
      """
      kubectl get pods|nodes|deployments|sts|rs|svc|ep|pvc|pv|events [NAME] [-l 'app in (etcd,mysql)'] [-w]
      kubectl get TYPE [-o wide|yaml|json|name|jsonpath=TEMPLATE|custom-columns=SPEC] [--no-headers]
      kubectl get TYPE [--field-selector status.phase=Running] [--sort-by PATH] [--show-labels]
      kubectl config current-context|get-contexts|set-context --current --namespace NAME
      kubectl events [--for pod/NAME] [--types Warning]
      kubectl describe pod|node|deployment|statefulset NAME
      kubectl top pods|nodes [--sort-by cpu|memory]
      kubectl logs POD|-l SELECTOR [--previous] [--since 5m] [--tail N] [--timestamps] [-f]
      kubectl wait --for=condition=Ready pod/NAME [--timeout 30s]

      On a cluster of nodes named kubernetes-N (its manifests are in ~/manifests):
      kubectl get all|jobs|cronjobs|hpa|pdb|quota|cm|secrets|ns [-n NAMESPACE] [-A]
      kubectl logs deployment/NAME|job/NAME [-c CONTAINER]
      kubectl exec POD -- env|printenv|date|df|hostname|cat /etc/resolv.conf
      kubectl exec POD -- curl|wget|nc|nslookup|dig|host|getent ARGUMENTS    also in sh -c 'SCRIPT'
      kubectl run NAME --rm -it --image=busybox -- COMMAND    the same network tools
      kubectl debug POD -it --image=busybox -- COMMAND
      kubectl apply|create|replace|delete -f FILE|DIRECTORY|- [--dry-run=client] [-o yaml]
      kubectl diff -f FILE|DIRECTORY|-        what apply would change; exits with 1 if anything
      kubectl scale deployment|statefulset NAME --replicas N
      kubectl autoscale deployment NAME --min N --max N --cpu 70%
      kubectl set image deployment/NAME CONTAINER=IMAGE
      kubectl set env deployment/NAME VARIABLE=VALUE|VARIABLE-|--from=secret/NAME|--list
      kubectl set resources deployment/NAME [--requests cpu=250m] [--limits memory=512Mi]
      kubectl set selector service NAME KEY=VALUE
      kubectl patch TYPE NAME -p PATCH [--type strategic|merge|json]
      kubectl label|annotate TYPE NAME KEY=VALUE|KEY- [--overwrite]
      kubectl rollout status|history|undo|restart|pause|resume deployment/NAME [--to-revision N]
      kubectl delete TYPE NAME|-l SELECTOR [--force] [--grace-period SECONDS] [--wait=false]
      kubectl cordon|uncordon NODE            stop or resume scheduling
      kubectl drain NODE [--timeout 5m] [--force] [--disable-eviction] [--delete-emptydir-data]
      kubectl taint node NODE KEY=VALUE:EFFECT|KEY-
      kubectl create job NAME --from=cronjob/NAME
      kubectl create configmap|namespace NAME [--from-literal KEY=VALUE] [--from-file FILE]
      kubectl create secret generic NAME --from-literal KEY=VALUE

      Without such nodes, each machine is a node with one pod:
      kubectl exec [-it] POD -- COMMAND       etcdctl, mysql, nodetool, kill -TERM 1 ...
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

      To learn more:
      kubectl COMMAND --help                  its purpose and examples
      kubectl explain TYPE[.FIELD]            what an object or a field means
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

  @Override
  public Listing overview(Hosts hosts) {
    return Overview.of(hosts);
  }

  private static List<String> candidates(ToolSpec.Session session, List<String> before) {
    View view = Kubectl.view(session);
    String command =
        before.stream().filter(Kubectl.commands(view)::contains).findFirst().orElse("");
    if (before.isEmpty()) {
      return Kubectl.commands(view);
    }
    List<String> words = new ArrayList<>(Kubectl.options(view, command).names());
    words.addAll(view.candidates(before));
    return words;
  }
}
