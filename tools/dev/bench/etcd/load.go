package main

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"sort"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// load puts or reads keys for a fixed time. It has the same options and output as src/programs/log-load.ts and
// service-load.ts: it prints "begin" and "end" around the measured interval, and then the statistics as JSON.
func load(args []string) {
	flags := flag.NewFlagSet("load", flag.ExitOnError)
	endpoints := flags.String("endpoints", "", "comma-separated endpoint addresses")
	clients := flags.Int("clients", 1, "number of closed-loop clients")
	connections := flags.Int("connections", 1, "number of connections shared by the clients")
	seconds := flags.Float64("seconds", 3, "duration of the measurement, in seconds")
	warmUp := flags.Float64("warm-up", 1, "warm-up before the measurement, in seconds")
	size := flags.Int("size", 256, "value size in bytes")
	operation := flags.String("operation", "put", "put or get")
	certificates := flags.String("certificates", "", "directory with ca.pem, cert.pem and key.pem, for TLS")
	interval := flags.Float64("interval", 0, "seconds between open-loop puts to each endpoint")
	_ = flags.Parse(args)
	addresses := strings.Split(*endpoints, ",")
	value := strings.Repeat("x", *size)
	if *interval > 0 {
		printAcknowledgements(addresses, *certificates, value, *seconds, *interval)
		return
	}

	measureFrom := time.Now().Add(duration(*warmUp))
	measureUntil := measureFrom.Add(duration(*seconds))
	latencies := make([][]time.Duration, *clients)
	var failed atomic.Int64
	var wg sync.WaitGroup
	shared := make([]*clientv3.Client, *connections)
	for i := range shared {
		shared[i] = connect(addresses[i%len(addresses)], *certificates)
	}
	for i := range latencies {
		wg.Add(1)
		go func() {
			defer wg.Done()
			client := shared[i%len(shared)]
			for count := 0; ; count++ {
				before := time.Now()
				if before.After(measureUntil) {
					return
				}
				if err := do(client, *operation, key(i, count), value); err != nil {
					failed.Add(1)
				} else if after := time.Now(); before.After(measureFrom) && after.Before(measureUntil) {
					latencies[i] = append(latencies[i], after.Sub(before))
				}
			}
		}()
	}
	time.Sleep(time.Until(measureFrom))
	fmt.Println("begin")
	time.Sleep(time.Until(measureUntil))
	fmt.Println("end")
	wg.Wait()
	report(latencies, *seconds, failed.Load())
}

// do puts or reads a key. Reads are linearizable, which is etcd's default.
func do(client *clientv3.Client, operation, key, value string) error {
	if operation == "get" {
		_, err := client.Get(context.Background(), key)
		return err
	}
	_, err := client.Put(context.Background(), key, value)
	return err
}

// printAcknowledgements puts a key on each endpoint at a fixed interval, and prints when each write started and was acknowledged.
func printAcknowledgements(addresses []string, certificates, value string, seconds float64, interval float64) {
	var wg sync.WaitGroup
	var lock sync.Mutex
	for number, address := range addresses {
		client := connect(address, certificates)
		wg.Add(1)
		go func() {
			defer wg.Done()
			for count := 0; float64(count)*interval < seconds; count++ {
				go func() {
					ctx, cancel := context.WithTimeout(context.Background(), 2*time.Second)
					defer cancel()
					startedAt := time.Now().UnixMilli()
					if _, err := client.Put(ctx, key(number, count), value); err == nil {
						lock.Lock()
						fmt.Println("acknowledged", startedAt, time.Now().UnixMilli())
						lock.Unlock()
					}
				}()
				time.Sleep(duration(interval))
			}
		}()
	}
	wg.Wait()
}

func connect(address, certificates string) *clientv3.Client {
	config := clientv3.Config{Endpoints: []string{address}, DialTimeout: 5 * time.Second}
	if certificates != "" {
		config.TLS = readCertificates(certificates)
	}
	client, err := clientv3.New(config)
	if err != nil {
		fail(err)
	}
	return client
}

func readCertificates(dir string) *tls.Config {
	certificate, err := tls.LoadX509KeyPair(filepath.Join(dir, "cert.pem"), filepath.Join(dir, "key.pem"))
	if err != nil {
		fail(err)
	}
	authority, err := os.ReadFile(filepath.Join(dir, "ca.pem"))
	if err != nil {
		fail(err)
	}
	trusted := x509.NewCertPool()
	trusted.AppendCertsFromPEM(authority)
	return &tls.Config{Certificates: []tls.Certificate{certificate}, RootCAs: trusted, MinVersion: tls.VersionTLS13}
}

func key(client, count int) string {
	return fmt.Sprintf("%08d", (client+31*count)%1000)
}

func duration(seconds float64) time.Duration {
	return time.Duration(seconds * float64(time.Second))
}

func report(latencies [][]time.Duration, seconds float64, failed int64) {
	var sorted []time.Duration
	for _, times := range latencies {
		sorted = append(sorted, times...)
	}
	if len(sorted) == 0 {
		fail(fmt.Errorf("no request completed within the measurement period"))
	}
	sort.Slice(sorted, func(a, b int) bool { return sorted[a] < sorted[b] })
	milliseconds := func(quantile float64) float64 {
		return float64(sorted[int(quantile*float64(len(sorted)-1))].Microseconds()) / 1000
	}
	_ = json.NewEncoder(os.Stdout).Encode(map[string]float64{
		"commands": float64(len(sorted)), "failed": float64(failed), "p50Ms": milliseconds(0.5), "p99Ms": milliseconds(0.99),
	})
}

func fail(err error) {
	fmt.Fprintln(os.Stderr, err)
	os.Exit(1)
}
