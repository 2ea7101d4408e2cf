// Uses etcd's client packages on the servers that its arguments name, until its standard input ends.
// It judges nothing: each call and each answer is a line of JSON, for ../../test/go-recipes.long.test.ts.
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

// No lease of so many seconds ends during a test, however slow the machine is.
const hour = 3600

type object = map[string]any

// A worker has connections of its own, and makes one call at a time.
type worker struct {
	*clientv3.Client
	name  string
	count int
}

func main() {
	endpoints := os.Args[1:]
	first := connect("first", endpoints)
	insist(func(ctx context.Context) error {
		_, err := first.Put(ctx, "keys/first", "before the mirrors")
		return err
	})
	// A mirror with one member goes on there when that has started again. The last one goes on at another.
	var mirrors sync.WaitGroup
	for at := range endpoints {
		mirrors.Go(connect(fmt.Sprint("mirror ", at), endpoints[at:at+1]).mirror())
	}
	mirrors.Go(connect("mirror", endpoints).mirror())

	stop, cancel := context.WithCancel(context.Background())
	var writers sync.WaitGroup
	for name, work := range map[string]func(*worker){
		"keys": (*worker).keys, "ordering": (*worker).ordering, "stm": (*worker).stm, "leasing": (*worker).leasing,
		"mutex": (*worker).mutex, "election": (*worker).election, "expiry": (*worker).expiry,
	} {
		for at := range 3 {
			w := connect(fmt.Sprint(name, " ", at), endpoints)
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
	insist(func(ctx context.Context) error {
		_, err := first.Put(ctx, lastKey, "")
		return err
	})
	mirrors.Wait()
	// No line is cut off.
	output.Lock()
}

func connect(name string, endpoints []string) *worker {
	client, err := clientv3.New(clientv3.Config{Endpoints: endpoints, Logger: zap.NewNop()})
	must(err)
	return &worker{Client: client, name: name}
}

var output sync.Mutex

// tell writes an event. The order of the lines is that in time.
func (w *worker) tell(history, kind, f string, value any) {
	output.Lock()
	defer output.Unlock()
	must(json.NewEncoder(os.Stdout).Encode(object{"history": history, "process": w.name, "type": kind, "f": f, "value": value}))
}

// call tells a call and its answer. After an error it ends as `otherwise`: "fail" if it had no effect, "info" if nobody knows.
func (w *worker) call(history, f string, args any, otherwise string, do func(context.Context) (any, error)) bool {
	ctx, cancel := limited()
	defer cancel()
	w.tell(history, "invoke", f, args)
	answer, err := do(ctx)
	if err != nil {
		w.tell(history, otherwise, f, err.Error())
		return false
	}
	w.tell(history, "ok", f, answer)
	return true
}

// unique returns a value that nobody else writes.
func (w *worker) unique() string {
	w.count++
	return fmt.Sprint(w.name, ".", w.count)
}

// withSession works with a lease of its own, and revokes it: so a request that comes late cannot disturb the next session.
func (w *worker) withSession(work func(*concurrency.Session)) {
	ctx, cancel := limited()
	defer cancel()
	lease, err := w.Grant(ctx, hour)
	if err != nil {
		return
	}
	session, err := concurrency.NewSession(w.Client, concurrency.WithLease(lease.ID))
	must(err)
	work(session)
	session.Orphan()
	insist(func(ctx context.Context) error {
		if _, err := w.Revoke(ctx, lease.ID); err != nil && err.Error() != "etcdserver: requested lease not found" {
			return err
		}
		return nil
	})
}

// insist tries until it is done.
func insist(do func(context.Context) error) {
	for ; ; pause() {
		ctx, cancel := limited()
		err := do(ctx)
		cancel()
		if err == nil {
			return
		}
	}
}

func limited() (context.Context, context.CancelFunc) {
	return context.WithTimeout(context.Background(), 10*time.Second)
}

// pause keeps the histories short, and leaves the processors to the members.
func pause() { time.Sleep(40 * time.Millisecond) }

func must(err error) {
	if err != nil {
		panic(err)
	}
}
