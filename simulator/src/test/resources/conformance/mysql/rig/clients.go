// The clients of the MySQL servers: the application, the heartbeat writer and a job that leaks.
package main

import (
	"context"
	"database/sql"
	"fmt"
	"log"
	"math/rand"
	"os"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	_ "github.com/go-sql-driver/mysql"
)

// As in the scenarios and their defaults.
const (
	keys            = 20
	requestTimeout  = 2 * time.Second
	idleConnections = 10
	lifetime        = time.Minute
)

func main() {
	args := os.Args[2:]
	switch os.Args[1] {
	case "workload":
		workload(number(args[0]), int(number(args[1])), args[2:])
	case "leak":
		leak(args[0], number(args[1]))
	}
}

// workload reads from the servers in turn, and writes to the server that is not read-only.
func workload(perSecond float64, valueBytes int, hosts []string) {
	var primary atomic.Int32
	pools := make([]*sql.DB, len(hosts))
	for i, host := range hosts {
		pools[i] = open("app", host, "app")
		pools[i].SetMaxIdleConns(idleConnections)
		pools[i].SetConnMaxLifetime(lifetime)
	}
	go followWritable(hosts, &primary)
	go heartbeat(hosts, &primary)
	written := map[string]bool{}
	for n := 0; ; n++ {
		time.Sleep(time.Duration(rand.ExpFloat64() / perSecond * float64(time.Second)))
		key := fmt.Sprint("key-", rand.Intn(keys))
		if rand.Intn(2) == 0 {
			go execute(pools[n%len(pools)], "SELECT v FROM kv WHERE k = ?", key)
		} else {
			value := strconv.Itoa(n) + strings.Repeat(".", valueBytes)
			statement := "UPDATE kv SET v = ? WHERE k = ?"
			if !written[key] {
				statement, written[key] = "INSERT INTO kv (v, k) VALUES (?, ?)", true
			}
			go execute(pools[primary.Load()], statement, value[:valueBytes], key)
		}
	}
}

// followWritable is the proxy's monitor. It stays with a primary for as long as that is writable.
func followWritable(hosts []string, primary *atomic.Int32) {
	writable := make([]atomic.Bool, len(hosts))
	for i, host := range hosts {
		go func(i int32, db *sql.DB) {
			for range time.Tick(time.Second) {
				writable[i].Store(isWritable(db))
				if writable[i].Load() && !writable[primary.Load()].Load() {
					primary.Store(i)
				}
			}
		}(int32(i), open("proxy", host, ""))
	}
}

// heartbeat writes through the proxy what pt-heartbeat --update --replace writes.
func heartbeat(hosts []string, primary *atomic.Int32) {
	for i, host := range hosts {
		go func(i int32, db *sql.DB) {
			for range time.Tick(time.Second) {
				if primary.Load() == i {
					now := time.Now().Format("2006-01-02T15:04:05.000000")
					db.Exec("REPLACE INTO heartbeat (ts, server_id) VALUES (?, @@server_id)", now)
				}
			}
		}(int32(i), open("heartbeat", host, "heartbeat"))
	}
}

// leak opens connections and never closes them. It stops opening more once its account is locked.
func leak(host string, perSecond float64) {
	db := open("reports", host, "app")
	for range time.Tick(time.Duration(float64(time.Second) / perSecond)) {
		if _, err := db.Conn(context.Background()); err != nil && strings.Contains(err.Error(), "locked") {
			time.Sleep(time.Hour)
		}
	}
}

func isWritable(db *sql.DB) bool {
	ctx, cancel := context.WithTimeout(context.Background(), requestTimeout)
	defer cancel()
	var readOnly bool
	return db.QueryRowContext(ctx, "SELECT @@read_only").Scan(&readOnly) == nil && !readOnly
}

func execute(db *sql.DB, statement string, args ...any) {
	ctx, cancel := context.WithTimeout(context.Background(), requestTimeout)
	defer cancel()
	if _, err := db.ExecContext(ctx, statement, args...); err != nil {
		log.Print(err)
	}
}

func open(user string, host string, database string) *sql.DB {
	db, err := sql.Open("mysql", user+"@tcp("+host+")/"+database+"?interpolateParams=true&maxAllowedPacket=67108864")
	check(err)
	return db
}

func number(text string) float64 {
	value, err := strconv.ParseFloat(text, 64)
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
