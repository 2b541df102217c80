"""Uses the official Python client, whose models refuse an object without its required fields.

Arguments: the URL of a sandbox's Kubernetes API, and a file with a served document on each line.
"""
import json
import sys
from types import SimpleNamespace

from kubernetes import client, watch

# The client has no models for these.
UNTYPED = {"meta.k8s.io/v1", "metrics.k8s.io/v1beta1"}
PREFIXES = {
    "events.k8s.io/v1": ["EventsV1"],
    # Older clients know only the beta version, which has the same fields.
    "autoscaling/v2": ["V2", "V2beta2"],
}


def decode(api: client.ApiClient, line: str) -> None:
    document = json.loads(line)
    version = document.get("apiVersion", "v1")
    if version not in UNTYPED:
        names = [prefix + document["kind"] for prefix in PREFIXES.get(version, ["V1", "CoreV1"])]
        api.deserialize(SimpleNamespace(data=line), next(name for name in names if hasattr(client, name)))


def operate(api: client.ApiClient) -> None:
    core = client.CoreV1Api(api)
    print("version", client.VersionApi(api).get_code().major)
    print("listed", len(core.list_pod_for_all_namespaces().items))
    print("watched", len(list(watch.Watch().stream(core.list_pod_for_all_namespaces, timeout_seconds=1))))
    settings = client.V1ConfigMap(metadata=client.V1ObjectMeta(name="own"), data={"a": "b"})
    print("created", core.create_namespaced_config_map("shop", settings).data)
    print("deleted", core.delete_namespaced_config_map("own", "shop").status)
    apps = client.AppsV1Api(api)
    web = apps.read_namespaced_deployment("web", "shop")
    web.spec.replicas = 3
    print("scaled", apps.replace_namespaced_deployment("web", "shop", web).spec.replicas)


def main(url: str, documents: str) -> None:
    api = client.ApiClient(client.Configuration(host=url))
    with open(documents, encoding="utf-8") as lines:
        for line in lines:
            decode(api, line)
    operate(api)


if __name__ == "__main__":
    main(*sys.argv[1:])
