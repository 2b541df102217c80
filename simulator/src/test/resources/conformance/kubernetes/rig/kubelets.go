// Stands in for the kubelets and the volume provisioner of a cluster. It runs no containers: it
// writes the status that the scenario's images imply.
//
// Usage: kubelets scenario (prints the scenario's kubernetes section as JSON), kubelets run NODE...
package main

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"net/http"
	"os"
	"path"
	"regexp"
	"strings"
	"time"

	"sigs.k8s.io/yaml"
)

const (
	startDelay    = 2 * time.Second
	stopDelay     = 2 * time.Second
	leasePeriod   = 10 * time.Second
	firstBackOff  = 10 * time.Second
	leases        = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases"
	microseconds  = "2006-01-02T15:04:05.000000Z"
	exitOnSigterm = 143
)

type fields = map[string]any

// The fields of pods and claims that matter here.
type object struct {
	Metadata struct {
		Name, Namespace, UID, DeletionTimestamp string
		Annotations                             map[string]string
	}
	Spec struct {
		NodeName, RestartPolicy, StorageClassName, VolumeName string
		Containers                                            []struct{ Name, Image string }
		AccessModes                                           []string
		Resources                                             struct{ Requests fields }
	}
}

type image struct {
	Name, Startup, Runs string
	Tags                []string
	ExitCode            int
}

var (
	client   *http.Client
	images   = map[string]image{}
	pullable = map[string]bool{} // by NAME:TAG
)

func main() {
	var scenario struct{ Kubernetes json.RawMessage }
	text := must(yaml.YAMLToJSON(must(os.ReadFile(os.Getenv("LAB") + "/scenario.yaml"))))
	check(json.Unmarshal(text, &scenario))
	if os.Args[1] == "scenario" {
		fmt.Println(string(scenario.Kubernetes))
		return
	}
	readImages(scenario.Kubernetes)
	identity := must(tls.LoadX509KeyPair(os.Getenv("CERTIFICATE"), os.Getenv("KEY")))
	roots := x509.NewCertPool()
	roots.AddCert(must(x509.ParseCertificate(identity.Certificate[0])))
	config := &tls.Config{RootCAs: roots, Certificates: []tls.Certificate{identity}}
	client = &http.Client{Transport: &http.Transport{TLSClientConfig: config, ForceAttemptHTTP2: true}}

	nodes := map[string]int{}
	for index, name := range os.Args[2:] {
		nodes[name] = index
		register(name, index)
		go renewLease(name)
	}
	go watch("persistentvolumeclaims", provision)
	deletions := map[string]chan bool{}
	watch("pods", func(seen object) {
		uid := seen.Metadata.UID
		if deletions[uid] == nil && seen.Spec.NodeName != "" {
			deletions[uid] = make(chan bool, 1)
			index := nodes[seen.Spec.NodeName]
			address := fmt.Sprintf("10.244.%d.%d", index, len(deletions)%250+2)
			go (&pod{object: seen, deleted: deletions[uid], hostIP: hostIP(index), podIP: address}).run()
		}
		if seen.Metadata.DeletionTimestamp != "" && len(deletions[uid]) < cap(deletions[uid]) {
			deletions[uid] <- true
		}
	})
}

func readImages(section []byte) {
	var declared struct{ Images []image }
	check(json.Unmarshal(section, &declared))
	for _, each := range declared.Images {
		images[each.Name] = each
		for _, tag := range each.Tags {
			pullable[each.Name+":"+tag] = true
		}
	}
	for _, match := range regexp.MustCompile(`"image":"([^"]+)"`).FindAllSubmatch(section, -1) {
		pullable[path.Base(string(match[1]))] = true
	}
}

func register(name string, index int) {
	var conditions []fields
	for _, each := range [][4]string{
		{"MemoryPressure", "False", "KubeletHasSufficientMemory", "kubelet has sufficient memory available"},
		{"DiskPressure", "False", "KubeletHasNoDiskPressure", "kubelet has no disk pressure"},
		{"PIDPressure", "False", "KubeletHasSufficientPID", "kubelet has sufficient PID available"},
		{"Ready", "True", "KubeletReady", "kubelet is posting ready status"},
	} {
		conditions = append(conditions, fields{"type": each[0], "status": each[1], "reason": each[2],
			"message": each[3], "lastHeartbeatTime": now(), "lastTransitionTime": now()})
	}
	send("POST", "/api/v1/nodes", fields{
		"metadata": fields{"name": name, "labels": fields{
			"kubernetes.io/hostname": name, "kubernetes.io/os": "linux",
			"topology.kubernetes.io/region": "local", "topology.kubernetes.io/zone": "local"}},
		"status": fields{
			"capacity":    fields{"cpu": "4", "memory": "16Gi", "pods": "110"},
			"allocatable": fields{"cpu": "4", "memory": "16284Mi", "pods": "110"},
			"addresses":   []fields{{"type": "InternalIP", "address": hostIP(index)}, {"type": "Hostname", "address": name}},
			"nodeInfo":    fields{"kubeletVersion": "v1.34.3", "operatingSystem": "linux", "architecture": "amd64"},
			"conditions":  conditions}})
	send("POST", leases, fields{
		"metadata": fields{"name": name}, "spec": fields{"holderIdentity": name, "leaseDurationSeconds": 40}})
}

func renewLease(node string) {
	for ; hasPower(node); time.Sleep(leasePeriod) {
		send("PATCH", leases+"/"+node, fields{"spec": fields{"renewTime": time.Now().UTC().Format(microseconds)}})
	}
}

// The lab's "chaos node crash" removes this file.
func hasPower(node string) bool {
	_, err := os.Stat(os.Getenv("LAB") + "/memory/" + node + "/pid")
	return err == nil
}

func hostIP(index int) string { return fmt.Sprintf("192.0.2.%d", 10+index) }

func provision(claim object) {
	if claim.Metadata.Annotations["volume.kubernetes.io/selected-node"] != "" && claim.Spec.VolumeName == "" {
		name := "pvc-" + claim.Metadata.UID
		send("POST", "/api/v1/persistentvolumes", fields{"metadata": fields{"name": name}, "spec": fields{
			"capacity": claim.Spec.Resources.Requests, "accessModes": claim.Spec.AccessModes,
			"storageClassName": claim.Spec.StorageClassName, "hostPath": fields{"path": "/volumes/" + name},
			"claimRef": fields{"namespace": claim.Metadata.Namespace, "name": claim.Metadata.Name, "uid": claim.Metadata.UID}}})
	}
}

// A pod with one container.
type pod struct {
	object
	deleted                          chan bool
	hostIP, podIP                    string
	startTime, startedAt, readySince string
	isReady                          bool
	restarts                         int
	lastState                        fields
}

func (p *pod) run() {
	p.startTime, p.readySince = now(), now()
	p.report("Pending", waiting("ContainerCreating"), false)
	if p.wait(startDelay) && p.pull() && p.runContainer() {
		<-p.deleted
	} else {
		time.Sleep(stopDelay)
		p.report("Failed", p.terminated(exitOnSigterm), false)
	}
	if hasPower(p.Spec.NodeName) {
		send("DELETE", p.path(), fields{"gracePeriodSeconds": 0, "preconditions": fields{"uid": p.Metadata.UID}})
	}
}

// Returns false if the pod is deleted before its image is there.
func (p *pod) pull() bool {
	if pullable[path.Base(p.Spec.Containers[0].Image)] {
		return true
	}
	p.report("Pending", waiting("ErrImagePull"), false)
	if p.wait(firstBackOff) {
		p.report("Pending", waiting("ImagePullBackOff"), false)
		<-p.deleted
	}
	return false
}

// Returns false if the pod is deleted before it has finished.
func (p *pod) runContainer() bool {
	name, _, _ := strings.Cut(path.Base(p.Spec.Containers[0].Image), ":")
	behavior := images[name]
	for backOff := time.Duration(0); ; p.restarts++ {
		p.startedAt = now()
		running := fields{"running": fields{"startedAt": p.startedAt}}
		if p.Spec.RestartPolicy == "Always" {
			p.report("Running", running, false)
			if p.wait(duration(behavior.Startup)) {
				p.report("Running", running, true)
				<-p.deleted
			}
			return false
		}
		p.report("Running", running, true)
		if !p.wait(duration(behavior.Runs)) {
			return false
		}
		if behavior.ExitCode == 0 || p.Spec.RestartPolicy == "Never" {
			p.report(map[bool]string{true: "Succeeded", false: "Failed"}[behavior.ExitCode == 0],
				p.terminated(behavior.ExitCode), false)
			return true
		}
		p.lastState = p.terminated(behavior.ExitCode)
		p.report("Running", waiting("CrashLoopBackOff"), false)
		if !p.wait(backOff) {
			return false
		}
		if backOff *= 2; backOff == 0 {
			backOff = firstBackOff
		}
	}
}

// Returns false if the pod is deleted first.
func (p *pod) wait(delay time.Duration) bool {
	select {
	case <-p.deleted:
		return false
	case <-time.After(delay):
		return true
	}
}

func waiting(reason string) fields { return fields{"waiting": fields{"reason": reason}} }

func (p *pod) terminated(code int) fields {
	state := fields{"exitCode": code, "reason": "Error", "finishedAt": now()}
	if code == 0 {
		state["reason"] = "Completed"
	}
	if p.startedAt != "" {
		state["startedAt"] = p.startedAt
	}
	return fields{"terminated": state}
}

func (p *pod) report(phase string, state fields, isReady bool) {
	if isReady != p.isReady {
		p.isReady, p.readySince = isReady, now()
	}
	ready := map[bool]string{true: "True", false: "False"}[isReady]
	container := p.Spec.Containers[0]
	if hasPower(p.Spec.NodeName) {
		send("PATCH", p.path()+"/status", fields{"metadata": fields{"uid": p.Metadata.UID}, "status": fields{
			"phase": phase, "startTime": p.startTime, "hostIP": p.hostIP, "podIP": p.podIP,
			"conditions": []fields{
				{"type": "Initialized", "status": "True", "lastTransitionTime": p.startTime},
				{"type": "Ready", "status": ready, "lastTransitionTime": p.readySince},
				{"type": "ContainersReady", "status": ready, "lastTransitionTime": p.readySince}},
			"containerStatuses": []fields{{
				"name": container.Name, "image": container.Image, "state": state, "lastState": p.lastState,
				"ready": isReady, "started": state["running"] != nil, "restartCount": p.restarts}}}})
	}
}

func (p *pod) path() string {
	return "/api/v1/namespaces/" + p.Metadata.Namespace + "/pods/" + p.Metadata.Name
}

// Starts from the API server's cache, which with etcd 3.4.23 cannot tell whether it is up to date.
func watch(resource string, handle func(seen object)) {
	for ; ; time.Sleep(time.Second) {
		response := must(client.Get("https://127.0.0.1:6443/api/v1/" + resource + "?watch=true&resourceVersion=0"))
		for events := json.NewDecoder(response.Body); events.More(); {
			var event struct{ Object object }
			check(events.Decode(&event))
			handle(event.Object)
		}
		check(response.Body.Close())
	}
}

// Logs a refusal, which is normal for a pod that has been deleted.
func send(method, path string, body fields) {
	request := must(http.NewRequest(method, "https://127.0.0.1:6443"+path, bytes.NewReader(must(json.Marshal(body)))))
	request.Header.Set("Content-Type", "application/json")
	if method == "PATCH" {
		request.Header.Set("Content-Type", "application/strategic-merge-patch+json")
	}
	response := must(client.Do(request))
	defer response.Body.Close()
	if reply := must(io.ReadAll(response.Body)); response.StatusCode >= 300 {
		log.Printf("%s %s: %s", method, path, reply)
	}
}

func now() string { return time.Now().UTC().Format(time.RFC3339) }

func duration(text string) time.Duration {
	if text == "" {
		return 0
	}
	return must(time.ParseDuration(text))
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
