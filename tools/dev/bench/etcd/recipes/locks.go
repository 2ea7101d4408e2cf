package main

import (
	"context"
	"errors"

	"go.etcd.io/etcd/client/v3/concurrency"
)

// hold acquires a lock or leadership, calls work, and then releases it. If the release fails, closing the session releases it.
// Both operations are recorded in the named Jepsen-style history.
func (w *worker) hold(history string, acquire, release func(context.Context) error, work func()) {
	if !w.call(history, "acquire", nil, "fail", func(ctx context.Context) (any, error) { return true, acquire(ctx) }) {
		return
	}
	work()
	w.call(history, "release", nil, "info", func(ctx context.Context) (any, error) { return true, release(ctx) })
}

func (w *worker) mutex() {
	w.withSession(func(session *concurrency.Session) {
		mutex := concurrency.NewMutex(session, "mutex")
		w.hold("mutex", mutex.Lock, mutex.Unlock, pause)
	})
}

// election campaigns for leadership, proclaims a value, and then reads the leader's value, which must be the same.
func (w *worker) election() {
	w.withSession(func(session *concurrency.Session) {
		election := concurrency.NewElection(session, "election")
		campaign := func(ctx context.Context) error { return election.Campaign(ctx, w.name) }
		w.hold("election", campaign, election.Resign, func() {
			value := w.unique()
			proclaim := func(ctx context.Context) (any, error) {
				if err := election.Proclaim(ctx, value); !errors.Is(err, concurrency.ErrElectionNotLeader) {
					return nil, err
				}
				panic("a leader has lost its key")
			}
			if !w.call("leader", "write", value, "info", proclaim) {
				return
			}
			w.call("leader", "read", nil, "fail", func(ctx context.Context) (any, error) {
				leader, err := election.Leader(ctx)
				if errors.Is(err, concurrency.ErrElectionNoLeader) {
					return "no leader", nil
				} else if err != nil {
					return nil, err
				}
				return string(leader.Kvs[0].Value), nil
			})
		})
	})
}

// expiry acquires a lock and abandons it, so the next client gets it only after the servers expire the lease.
func (w *worker) expiry() {
	w.call("expiry", "acquire", nil, "fail", func(ctx context.Context) (any, error) {
		session, err := concurrency.NewSession(w.Client, concurrency.WithTTL(2), concurrency.WithContext(ctx))
		if err != nil {
			return nil, err
		}
		defer session.Orphan()
		mutex := concurrency.NewMutex(session, "expiry")
		if err := mutex.Lock(ctx); err != nil {
			return nil, err
		}
		return mutex.Header().Revision, nil
	})
}
