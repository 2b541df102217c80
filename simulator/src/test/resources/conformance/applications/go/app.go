// One program with two roles, chosen by its argument: orders or payments. Work is sleep.
package main

import (
	"bytes"
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"math/rand"
	"net/http"
	"os"
	"path"
	"sync"
	"time"

	_ "github.com/lib/pq"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"
	"github.com/prometheus/client_golang/prometheus/promauto"
	"github.com/prometheus/client_golang/prometheus/promhttp"
)

var (
	labels       = []string{"handler", "method", "code"}
	requests     = promauto.NewCounterVec(prometheus.CounterOpts{Name: "http_requests_total"}, labels)
	duration     = promauto.NewHistogramVec(prometheus.HistogramOpts{Name: "http_request_duration_seconds"}, labels)
	paymentCalls = promauto.NewCounterVec(prometheus.CounterOpts{Name: "payment_calls_total"}, []string{"result"})
	client       = &http.Client{Timeout: 2 * time.Second}
)

// The defects of a bad release, switched in place by a file.
var defect struct {
	sync.Mutex
	Fail, Leak, Slow float64
	Retain           int
	leaked           []*sql.Conn
	retained         [][]byte
}

func readDefect() {
	defect.Lock()
	defer defect.Unlock()
	text, err := os.ReadFile(os.Getenv("WORK") + "/defect.json")
	if err == nil {
		err = json.Unmarshal(text, &defect)
	}
	if err != nil {
		log.Fatal(err)
	}
	if defect.Retain == 0 {
		defect.retained = nil
	}
	if defect.Leak == 0 {
		for _, connection := range defect.leaked {
			connection.Close()
		}
		defect.leaked = nil
	}
}

func work(millis float64) error {
	defect.Lock()
	if defect.Retain > 0 {
		defect.retained = append(defect.retained, bytes.Repeat([]byte{1}, defect.Retain))
	}
	slow, fail := defect.Slow, defect.Fail
	defect.Unlock()
	time.Sleep(time.Duration(millis*slow) * time.Millisecond)
	if rand.Float64() < fail {
		return errors.New("bad release")
	}
	return nil
}

func leak(ctx context.Context, db *sql.DB) {
	defect.Lock()
	share := defect.Leak
	defect.Unlock()
	if rand.Float64() >= share {
		return
	}
	if connection, err := db.Conn(ctx); err == nil {
		defect.Lock()
		defer defect.Unlock()
		defect.leaked = append(defect.leaked, connection)
	}
}

func handler(serve func(*http.Request) error) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		if err := serve(r); err != nil {
			log.Print(r.URL.Path, ": ", err)
			http.Error(w, "internal error", http.StatusInternalServerError)
			return
		}
		fmt.Fprintln(w, "ok")
	}
}

func route(pattern string, serve func(*http.Request) error) {
	name := prometheus.Labels{"handler": pattern}
	counted := promhttp.InstrumentHandlerCounter(requests.MustCurryWith(name), handler(serve))
	http.Handle(pattern, promhttp.InstrumentHandlerDuration(duration.MustCurryWith(name), counted))
}

func pay() error {
	response, err := client.Post("http://127.0.0.1:"+os.Getenv("PAYMENTS_PORT")+"/payments", "text/plain", nil)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return errors.New(response.Status)
	}
	_, err = io.Copy(io.Discard, response.Body)
	return err
}

func orders() {
	db, err := sql.Open("postgres", "postgres://lab@127.0.0.1:"+os.Getenv("POSTGRES_PORT")+"/postgres?sslmode=disable")
	if err != nil {
		log.Fatal(err)
	}
	db.SetMaxOpenConns(10)
	prometheus.MustRegister(collectors.NewDBStatsCollector(db, "orders"))
	http.Handle("/healthz", handler(func(r *http.Request) error { return db.PingContext(r.Context()) }))
	route("/orders/", func(r *http.Request) error {
		if err := work(100); err != nil {
			return err
		}
		leak(r.Context(), db)
		var item string
		return db.QueryRowContext(r.Context(), "select item from orders where id = $1", path.Base(r.URL.Path)).Scan(&item)
	})
	route("/orders", func(r *http.Request) error {
		if err := work(100); err != nil {
			return err
		}
		if err := pay(); err != nil {
			paymentCalls.WithLabelValues("error").Inc()
			return err
		}
		paymentCalls.WithLabelValues("ok").Inc()
		leak(r.Context(), db)
		_, err := db.ExecContext(r.Context(), "insert into orders (item) values ('book')")
		return err
	})
}

func main() {
	rand.Seed(time.Now().UnixNano())
	readDefect()
	go func() {
		for range time.Tick(250 * time.Millisecond) {
			readDefect()
		}
	}()
	if os.Args[1] == "orders" {
		orders()
	} else {
		http.Handle("/healthz", handler(func(*http.Request) error { return nil }))
		route("/payments", func(*http.Request) error { return work(200) })
	}
	http.Handle("/metrics", promhttp.Handler())
	log.Fatal(http.ListenAndServe("127.0.0.1:"+os.Getenv("PORT"), nil))
}
