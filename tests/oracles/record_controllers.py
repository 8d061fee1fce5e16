"""Records what the Deployment controller and the scheduler of Kubernetes do in the cases of `controllers.json`.

    python3 record_controllers.py PORT CERTIFICATE TOKEN_FILE < controllers.json > recorded.json

It needs a disposable control plane on 127.0.0.1:PORT, without kubelets and without the admission plugin
TaintNodesByCondition. The scheduler's back-off must be at most 1 s. Each case leaves a namespace and nodes behind.

The script plays the kubelets on a virtual clock, which advances only when the controllers are idle. A pod becomes ready
`start` after it was bound, and disappears `stop` after it was deleted. A pod whose image is called `broken…` stands for
a crash loop: it never becomes ready, and disappears at once. After each instant, the script counts each image's pods.

On a busy machine, a slow controller can pass for an idle one. Record twice, and compare the results.
"""

import http.client
import json
import ssl
import sys
import time
import uuid
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

Json = dict[str, Any]
HOSTNAME = "kubernetes.io/hostname"
QUIET_SECONDS = 3
MAX_POLLS = 40


def seconds(duration: str) -> int:
    return int(duration.removesuffix("s"))


def image_of(pod: Json) -> str:
    return str(pod["spec"]["containers"][0]["image"])


def state_of(pod: Json) -> str:
    if "deletionTimestamp" in pod["metadata"]:
        return "stopping"
    if "nodeName" not in pod["spec"]:
        return "pending"
    return "ready" if pod["status"]["phase"] == "Running" else "unready"


class Recorder:
    """Runs one scenario in a namespace and on nodes of its own."""

    def __init__(self, scenario: Json) -> None:
        port, certificate, token_file = sys.argv[1:]
        trust = ssl.create_default_context(cafile=certificate)
        self.connection = http.client.HTTPSConnection("127.0.0.1", int(port), context=trust, timeout=60)
        self.token = Path(token_file).read_text().strip()
        self.scenario = scenario
        self.services = {service["name"]: service for service in scenario["services"]}
        self.namespace = f"case-{uuid.uuid4().hex[:8]}"
        self.pods = f"/api/v1/namespaces/{self.namespace}/pods"
        self.deployments = f"/apis/apps/v1/namespaces/{self.namespace}/deployments"

    def call(self, method: str, path: str, body: Json | None = None) -> Json:
        content = "application/strategic-merge-patch+json" if method == "PATCH" else "application/json"
        headers = {"Authorization": f"Bearer {self.token}", "Content-Type": content}
        self.connection.request(method, path, json.dumps(body) if body else None, headers)
        response = self.connection.getresponse()
        answer: Json = json.load(response)
        if response.status >= 300:
            raise RuntimeError(f"{method} {path}: {answer['message']}")
        return answer

    def add_node(self, node: Json) -> None:
        labels = {"case": self.namespace, HOSTNAME: node["name"]}
        metadata = {"name": f"{self.namespace}-{node['name']}", "labels": labels}
        status = {"capacity": {"cpu": node["cpu"], "memory": "1Ti", "pods": 110}}
        self.call("POST", "/api/v1/nodes", {"metadata": metadata, "status": status})

    def add_service(self, service: Json) -> None:
        priority_class = f"{self.namespace}-{service['name']}"
        policy = "PreemptLowerPriority" if service.get("preempts", True) else "Never"
        body = {"metadata": {"name": priority_class}, "value": service.get("priority", 0), "preemptionPolicy": policy}
        self.call("POST", "/apis/scheduling.k8s.io/v1/priorityclasses", body)

        update = service.get("update", {})
        bounds = {"maxSurge": update.get("surge"), "maxUnavailable": update.get("unavailable")}
        is_recreate = update == {"surge": 0, "unavailable": "100%"}
        labels = {"service": service["name"]}
        pod = {
            "containers": [{"name": "main", "image": service["image"], "resources": {"requests": service["requests"]}}],
            "nodeSelector": {"case": self.namespace, **service.get("node_selector", {})},
            "priorityClassName": priority_class,
        }
        spec = {
            "replicas": service["replicas"],
            "selector": {"matchLabels": labels},
            "strategy": {"type": "Recreate"} if is_recreate else {"rollingUpdate": bounds},
            "template": {"metadata": {"labels": labels}, "spec": pod},
        }
        self.call("POST", self.deployments, {"metadata": {"name": service["name"]}, "spec": spec})

    def apply(self, step: Json) -> None:
        if scale := step.get("scale"):
            self.call("PATCH", f"{self.deployments}/{scale['service']}", {"spec": {"replicas": scale["replicas"]}})
        elif update := step.get("update"):
            template = {"spec": {"containers": [{"name": "main", "image": update["image"]}]}}
            self.call("PATCH", f"{self.deployments}/{update['service']}", {"spec": {"template": template}})
        else:
            self.add_node(step["add_node"])

    def settle(self) -> list[Json]:
        """Returns the pods once the controllers have seen every change and have gone quiet."""
        previous = None
        for _ in range(MAX_POLLS):
            pods: list[Json] = self.call("GET", self.pods)["items"]
            deployments = self.call("GET", self.deployments)["items"]
            is_seen = all(it["status"].get("observedGeneration") == it["metadata"]["generation"] for it in deployments)
            if is_seen and all("conditions" in pod["status"] for pod in pods) and pods + deployments == previous:
                return pods
            previous = pods + deployments
            time.sleep(QUIET_SECONDS)
        raise RuntimeError(f"the controllers do not settle in {self.namespace}")

    def delay(self, pod: Json) -> int | None:
        """Returns the time after which the kubelet ends the pod's state, if it ever does."""
        service = self.services[pod["metadata"]["labels"]["service"]]
        if image_of(pod).startswith("broken"):
            return 0 if state_of(pod) == "stopping" else None
        return {"stopping": seconds(service["stop"]), "unready": seconds(service["start"])}.get(state_of(pod))

    def run(self) -> list[Json]:
        self.call("POST", "/api/v1/namespaces", {"metadata": {"name": self.namespace}})
        for node in self.scenario["nodes"]:
            self.add_node(node)
        for service in self.services.values():
            self.add_service(service)

        now = 0
        steps = list(self.scenario["script"])
        timers: dict[tuple[str, str], int] = {}
        history: dict[int, Json] = {}
        while True:
            previous, timers = timers, {}
            history[now] = {}
            for pod in self.settle():
                group = f"{image_of(pod)} {state_of(pod)}"
                history[now][group] = history[now].get(group, 0) + 1
                if (delay := self.delay(pod)) is not None:
                    key = (pod["metadata"]["name"], state_of(pod))
                    timers[key] = previous.get(key, now + delay)
            if not timers and not steps:
                return [{"at": at, "pods": dict(sorted(pods.items()))} for at, pods in history.items()]

            now = min([*timers.values(), *(seconds(step["at"]) for step in steps)])
            for (name, state), due in timers.items():
                if due == now and state == "stopping":
                    self.call("DELETE", f"{self.pods}/{name}?gracePeriodSeconds=0")
                elif due == now:
                    status = {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}
                    started = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(now))
                    self.call("PATCH", f"{self.pods}/{name}/status", {"status": {**status, "startTime": started}})
            if steps and seconds(steps[0]["at"]) == now:
                self.apply(steps.pop(0))


def record(line: str) -> str:
    case = json.loads(line)
    recorder = Recorder(case["scenario"])
    return json.dumps({**case, "kubernetes": recorder.call("GET", "/version")["gitVersion"], "history": recorder.run()})


if __name__ == "__main__":
    with ThreadPoolExecutor(8) as pool:
        for result in pool.map(record, sys.stdin):
            print(result, flush=True)
