// Runs etcd's client recipes against the servers given as arguments, until standard input closes.
// It checks nothing: it prints each invocation and response as a JSON line, for ../../test/go-recipes.full.test.ts.
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
	"go.uber.org/zap"
)

// A TTL in seconds that outlasts any test, however slow the machine is.
const longTTLSeconds = 3600

type object = map[string]any

// A worker has its own connections and makes one call at a time.
type worker struct {
	*clientv3.Client
	name  string
	count int
}

func main() {
	endpoints := os.Args[1:]
	first := connect("first", endpoints)
	retry(func(ctx context.Context) error {
		_, err := first.Put(ctx, "keys/first", "before the mirrors")
		return err
	})
	// A mirror copies the keys and then follows their changes with a watch.
	// A mirror with a single endpoint reconnects to the same member after that member restarts. The last mirror fails over to another member.
	var mirrors sync.WaitGroup
	for i := range endpoints {
		mirrors.Go(connect(fmt.Sprint("mirror ", i), endpoints[i:i+1]).mirror())
	}
	mirrors.Go(connect("mirror", endpoints).mirror())

	stop, cancel := context.WithCancel(context.Background())
	var writers sync.WaitGroup
	for name, work := range map[string]func(*worker){
		"keys": (*worker).keys, "ordering": (*worker).ordering, "stm": (*worker).stm, "leasing": (*worker).leasing,
		"mutex": (*worker).mutex, "election": (*worker).election, "expiry": (*worker).expiry,
	} {
		for i := range 3 {
			w := connect(fmt.Sprint(name, " ", i), endpoints)
			loop := func() {
				for ; stop.Err() == nil; pause() {
					work(w)
				}
			}
			if name == "keys" {
				writers.Go(loop)
			} else {
				go loop()
			}
		}
	}
	_, _ = io.Copy(io.Discard, os.Stdin)
	cancel()
	writers.Wait()
	retry(func(ctx context.Context) error {
		_, err := first.Put(ctx, lastKey, "")
		return err
	})
	mirrors.Wait()
	// Do not exit in the middle of a line.
	output.Lock()
}

func connect(name string, endpoints []string) *worker {
	client, err := clientv3.New(clientv3.Config{Endpoints: endpoints, Logger: zap.NewNop()})
	must(err)
	return &worker{Client: client, name: name}
}

var output sync.Mutex

// emit prints an event in Jepsen's history format, where f is the operation name. Lines appear in real-time order.
func (w *worker) emit(history, kind, f string, value any) {
	output.Lock()
	defer output.Unlock()
	must(json.NewEncoder(os.Stdout).Encode(object{"history": history, "process": w.name, "type": kind, "f": f, "value": value}))
}

// call prints an invocation and its response. After an error, the type is `errorType`: "fail" (no effect) or "info" (outcome unknown).
func (w *worker) call(history, f string, args any, errorType string, do func(context.Context) (any, error)) bool {
	ctx, cancel := timeoutContext()
	defer cancel()
	w.emit(history, "invoke", f, args)
	response, err := do(ctx)
	if err != nil {
		w.emit(history, errorType, f, err.Error())
		return false
	}
	w.emit(history, "ok", f, response)
	return true
}

// unique returns a value that no other call writes.
func (w *worker) unique() string {
	w.count++
	return fmt.Sprint(w.name, ".", w.count)
}

// withSession runs work in a session with a new lease and then revokes the lease, so that a delayed request cannot affect the next session.
func (w *worker) withSession(work func(*concurrency.Session)) {
	ctx, cancel := timeoutContext()
	defer cancel()
	lease, err := w.Grant(ctx, longTTLSeconds)
	if err != nil {
		return
	}
	session, err := concurrency.NewSession(w.Client, concurrency.WithLease(lease.ID))
	must(err)
	work(session)
	session.Orphan()
	retry(func(ctx context.Context) error {
		if _, err := w.Revoke(ctx, lease.ID); err != nil && err.Error() != "etcdserver: requested lease not found" {
			return err
		}
		return nil
	})
}

// retry repeats the operation until it succeeds.
func retry(do func(context.Context) error) {
	for ; ; pause() {
		ctx, cancel := timeoutContext()
		err := do(ctx)
		cancel()
		if err == nil {
			return
		}
	}
}

func timeoutContext() (context.Context, context.CancelFunc) {
	return context.WithTimeout(context.Background(), 10*time.Second)
}

// pause keeps the histories short and leaves CPU time for the members.
func pause() { time.Sleep(40 * time.Millisecond) }

func must(err error) {
	if err != nil {
		panic(err)
	}
}
