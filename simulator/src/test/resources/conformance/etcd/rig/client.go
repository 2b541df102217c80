// The clients of the etcd lab. Each keeps one clientv3 connection to all endpoints.
//
//	client workload ENDPOINTS
//	client bulk-import ENDPOINTS BYTES_PER_SECOND
//	client cache-sync ENDPOINTS WATCHERS EVENTS_PER_SECOND
//	client certificate-exporter FILE
package main

import (
	"context"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"log"
	"math/rand"
	"net/http"
	"os"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"go.etcd.io/etcd/clientv3"
	pb "go.etcd.io/etcd/etcdserver/etcdserverpb"
	"go.etcd.io/etcd/pkg/transport"
	"google.golang.org/grpc"
)

// The workload of the scenarios in this directory, with Skew's default timeout.
const (
	requestsPerSecond = 10
	keys              = 20
	timeout           = 2 * time.Second
)

func main() {
	endpoints := strings.Split(os.Args[2], ",")
	switch os.Args[1] {
	case "workload":
		workload(connect(endpoints))
	case "bulk-import":
		bulkImport(connect(endpoints), number(3))
	case "cache-sync":
		cacheSync(endpoints, number(3), number(4))
	case "certificate-exporter":
		exportCertificate(os.Args[2])
	default:
		log.Fatalf("unknown client %s", os.Args[1])
	}
}

func number(argument int) int {
	value, err := strconv.Atoi(os.Args[argument])
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func connect(endpoints []string, options ...grpc.DialOption) *clientv3.Client {
	config := clientv3.Config{Endpoints: endpoints, DialOptions: options}
	if authority := os.Getenv("ETCDCTL_CACERT"); authority != "" {
		files := transport.TLSInfo{TrustedCAFile: authority, CertFile: os.Getenv("ETCDCTL_CERT"), KeyFile: os.Getenv("ETCDCTL_KEY")}
		tls, err := files.ClientConfig()
		check(err)
		config.TLS = tls
	}
	client, err := clientv3.New(config)
	check(err)
	return client
}

// workload reads and writes in an open loop, and counts the outcomes under Skew's metric name.
func workload(client *clientv3.Client) {
	var succeeded, failed atomic.Int64
	http.HandleFunc("/metrics", func(out http.ResponseWriter, _ *http.Request) {
		const name = "http_client_request_duration_seconds_count"
		fmt.Fprintf(out, "%s %d\n%s{error_type=\"_OTHER\"} %d\n", name, succeeded.Load(), name, failed.Load())
	})
	go func() { check(http.ListenAndServe(":8080", nil)) }()
	for {
		time.Sleep(time.Duration(rand.ExpFloat64() * float64(time.Second) / requestsPerSecond))
		go func() {
			if request(client) == nil {
				succeeded.Add(1)
			} else {
				failed.Add(1)
			}
		}()
	}
}

func request(client *clientv3.Client) error {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	key := fmt.Sprintf("key-%d", rand.Intn(keys))
	operation := clientv3.OpGet(key)
	if rand.Intn(2) == 0 {
		operation = clientv3.OpPut(key, strconv.Itoa(rand.Int()))
	}
	_, err := client.Do(ctx, operation)
	return err
}

// bulkImport overwrites one key with values of up to 1 MiB, whatever the answer.
func bulkImport(client *clientv3.Client, bytesPerSecond int) {
	size := bytesPerSecond
	if size > 1<<20 {
		size = 1 << 20
	}
	value := strings.Repeat("x", size)
	for range time.Tick(time.Second * time.Duration(size) / time.Duration(bytesPerSecond)) {
		ctx, cancel := context.WithTimeout(context.Background(), timeout)
		client.Put(ctx, "/bulk-import/checkpoint", value)
		cancel()
	}
}

// cacheSync spreads slow watchers over the members. It reads the gRPC stream itself, with a fixed
// window, because clientv3's watcher would buffer all events in the client.
func cacheSync(endpoints []string, watchers, eventsPerSecond int) {
	each := watchers / len(endpoints)
	for _, endpoint := range endpoints {
		client := connect([]string{endpoint}, grpc.WithInitialWindowSize(1<<16))
		stream, err := pb.NewWatchClient(client.ActiveConnection()).Watch(context.Background())
		check(err)
		allKeys := &pb.WatchCreateRequest{Key: []byte{0}, RangeEnd: []byte{0}}
		for i := 0; i < each; i++ {
			check(stream.Send(&pb.WatchRequest{RequestUnion: &pb.WatchRequest_CreateRequest{CreateRequest: allKeys}}))
		}
		go func() {
			for {
				response, err := stream.Recv()
				check(err)
				time.Sleep(time.Duration(len(response.Events)) * time.Second / time.Duration(each*eventsPerSecond))
			}
		}()
	}
	select {}
}

// exportCertificate stands in for x509-certificate-exporter.
func exportCertificate(file string) {
	check(http.ListenAndServe(":9793", http.HandlerFunc(func(out http.ResponseWriter, _ *http.Request) {
		text, err := os.ReadFile(file)
		check(err)
		block, _ := pem.Decode(text)
		certificate, err := x509.ParseCertificate(block.Bytes)
		check(err)
		fmt.Fprintln(out, "x509_cert_not_after", certificate.NotAfter.Unix())
	})))
}
