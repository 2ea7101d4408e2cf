package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"strconv"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
	"go.etcd.io/etcd/client/v3/leasing"
	"go.etcd.io/etcd/client/v3/mirror"
	"go.etcd.io/etcd/client/v3/ordering"
)

// A mirror (see the mirror recipe below) stops when it sees this key.
const lastKey = "keys/last"

func randomKey(prefix string) string { return fmt.Sprint(prefix, rand.IntN(3)) }

func describeKeys(kvs ...*mvccpb.KeyValue) []object {
	all := []object{}
	for _, kv := range kvs {
		all = append(all, object{
			"key": string(kv.Key), "value": string(kv.Value),
			"createRevision": kv.CreateRevision, "modRevision": kv.ModRevision, "version": kv.Version,
		})
	}
	return all
}

// keys puts one key and reads another. The mirror and ordering recipes observe these keys.
func (w *worker) keys() {
	key, value := randomKey("keys/"), w.unique()
	w.call("keys", "put", []string{key, value}, "info", func(ctx context.Context) (any, error) {
		put, err := w.Put(ctx, key, value)
		if err != nil {
			return nil, err
		}
		return object{"revision": put.Header.Revision}, nil
	})
	key = randomKey("keys/")
	w.call("keys", "get", key, "fail", func(ctx context.Context) (any, error) {
		return rangeResult(w.Get(ctx, key))
	})
}

func rangeResult(response *clientv3.GetResponse, err error) (any, error) {
	if err != nil {
		return nil, err
	}
	return object{"revision": response.Header.Revision, "kvs": describeKeys(response.Kvs...)}, nil
}

// ordering does serializable reads across the members. etcd's ordering package uses the response revisions to detect stale reads.
func (w *worker) ordering() {
	kv := ordering.NewKV(w.KV, ordering.NewOrderViolationSwitchEndpointClosure(w.Client))
	for range 10 {
		w.call("ordering", "range", nil, "fail", func(ctx context.Context) (any, error) {
			return rangeResult(kv.Get(ctx, "keys/", clientv3.WithPrefix(), clientv3.WithSerializable()))
		})
		pause()
	}
}

// mirror copies the keys under "keys/" with etcd's mirror package. The function that it returns watches them for changes and keeps requesting progress notifications.
func (w *worker) mirror() func() {
	var syncer mirror.Syncer
	retry(func(ctx context.Context) error {
		syncer = mirror.NewSyncer(w.Client, "keys/", 0)
		pages, errs := syncer.SyncBase(ctx)
		for page := range pages {
			w.emit("mirror", "ok", "change", describeKeys(page.Kvs...))
		}
		return <-errs
	})
	return func() {
		ctx := context.Background()
		changes := syncer.SyncUpdates(ctx)
		go func() {
			for ; ; pause() {
				_ = w.RequestProgress(ctx)
			}
		}()
		for change := range changes {
			must(change.Err())
			if change.IsProgressNotify() {
				w.emit("mirror", "ok", "progress", change.Header.Revision)
			}
			for _, event := range change.Events {
				w.emit("mirror", "ok", "change", describeKeys(event.Kv))
				if string(event.Kv.Key) == lastKey {
					return
				}
			}
		}
		must(errors.New("a watch closed unexpectedly"))
	}
}

// stm transfers an amount from one of three accounts to the next, and records both previous balances.
func (w *worker) stm() {
	from, amount, receipt := rand.IntN(3), 1+rand.IntN(1000), "receipts/"+w.unique()
	accounts := []int{from, (from + 1) % 3}
	w.call("stm", "move", append(accounts, amount), "fail", func(ctx context.Context) (any, error) {
		balances := make([]int, 2)
		_, err := concurrency.NewSTM(w.Client, func(stm concurrency.STM) error {
			for i, change := range []int{-amount, amount} {
				key := fmt.Sprint("stm/", accounts[i])
				balances[i], _ = strconv.Atoi(stm.Get(key))
				stm.Put(key, strconv.Itoa(balances[i]+change))
			}
			stm.Put(receipt, stm.Get(receipt)+"moved")
			return nil
		}, concurrency.WithAbortContext(ctx))
		if err != nil && !w.didTransfer(receipt) {
			return nil, err
		}
		return balances, nil
	})
}

// didTransfer resolves the outcome of a transfer whose response was lost, because too many unknown outcomes make the history too expensive to check.
// It writes the receipt if there is none, so that a transfer that is still in flight fails with a conflict.
func (w *worker) didTransfer(receipt string) (transferred bool) {
	retry(func(ctx context.Context) error {
		moved := clientv3.Compare(clientv3.Value(receipt), "=", "moved")
		response, err := w.Txn(ctx).If(moved).Else(clientv3.OpPut(receipt, "aborted")).Commit()
		transferred = err == nil && response.Succeeded
		return err
	})
	return transferred
}

// leasing reads from a client-side cache, which other clients must invalidate before they write. Its own writes are nested transactions.
//
// It writes with Txn, and ends the session after an error or after one second, to avoid three bugs in etcd's leasing package:
//   - Put retries a write whose response was lost.
//   - A failed write may take effect after the key has been cached again.
//   - The release of a key, which the package retries after two seconds, may also take effect after the key has been cached again.
func (w *worker) leasing() {
	w.withSession(func(session *concurrency.Session) {
		kv, closeKV, err := leasing.NewKV(w.Client, "owners/", concurrency.WithLease(session.Lease()))
		must(err)
		defer closeKV()
		for startedAt, ok := time.Now(), true; ok && time.Since(startedAt) < time.Second; pause() {
			key, value := randomKey("leasing/"), w.unique()
			if rand.IntN(3) == 0 {
				ok = w.call("leasing", "put", []string{key, value}, "info", func(ctx context.Context) (any, error) {
					_, err := kv.Txn(ctx).Then(clientv3.OpPut(key, value)).Commit()
					return nil, err
				})
				continue
			}
			ok = w.call("leasing", "get", key, "fail", func(ctx context.Context) (any, error) {
				response, err := kv.Get(ctx, key)
				if err != nil || len(response.Kvs) == 0 {
					return nil, err
				}
				return string(response.Kvs[0].Value), nil
			})
		}
	})
}
