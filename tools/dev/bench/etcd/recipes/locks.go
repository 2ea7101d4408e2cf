package main

import (
	"context"
	"errors"

	"go.etcd.io/etcd/client/v3/concurrency"
)

// hold takes something that only one may have, works, and gives it back. If that fails, the end of the session does it.
func (w *worker) hold(history string, take, give func(context.Context) error, work func()) {
	if !w.call(history, "acquire", nil, "fail", func(ctx context.Context) (any, error) { return true, take(ctx) }) {
		return
	}
	work()
	w.call(history, "release", nil, "info", func(ctx context.Context) (any, error) { return true, give(ctx) })
}

func (w *worker) mutex() {
	w.withSession(func(session *concurrency.Session) {
		mutex := concurrency.NewMutex(session, "mutex")
		w.hold("mutex", mutex.Lock, mutex.Unlock, pause)
	})
}

// election has the winner proclaim a value, and ask who leads: that must be itself.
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
					return "nobody", nil
				} else if err != nil {
					return nil, err
				}
				return string(leader.Kvs[0].Value), nil
			})
		})
	})
}

// expiry takes a lock and walks away: the next one gets it only when the servers have ended the lease.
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
