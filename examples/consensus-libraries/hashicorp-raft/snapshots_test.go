// An in-memory snapshot store. The library's own publishes a snapshot before it is complete, so it cannot survive a crash.
//
// It also works around the library's keeping of conflicting entries when it installs a snapshot; see README.md.

package harness

import (
	"bytes"
	"fmt"
	"io"
	"slices"
	"sync"

	"github.com/hashicorp/raft"
)

type snapshots struct {
	server *server
	mutex  sync.Mutex
	saved  []*snapshot // the newest first
}

type snapshot struct {
	bytes.Buffer
	meta  raft.SnapshotMeta
	store *snapshots
}

func (s *snapshots) Create(version raft.SnapshotVersion, index, term uint64, conf raft.Configuration,
	confIndex uint64, _ raft.Transport) (raft.SnapshotSink, error) {
	return &snapshot{store: s, meta: raft.SnapshotMeta{
		Version: version, ID: fmt.Sprint(term, "-", index), Index: index, Term: term,
		Configuration: conf, ConfigurationIndex: confIndex,
	}}, nil
}

func (s *snapshots) List() (list []*raft.SnapshotMeta, _ error) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	if len(s.saved) > 0 {
		list = append(list, &s.saved[0].meta)
	}
	return list, nil
}

func (s *snapshots) Open(id string) (*raft.SnapshotMeta, io.ReadCloser, error) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	found := s.saved[slices.IndexFunc(s.saved, func(each *snapshot) bool { return each.meta.ID == id })]
	return &found.meta, io.NopCloser(bytes.NewReader(found.Bytes())), nil
}

func (s *snapshot) ID() string    { return s.meta.ID }
func (s *snapshot) Cancel() error { return nil }

func (s *snapshot) Close() error {
	s.store.mutex.Lock()
	defer s.store.mutex.Unlock()
	s.meta.Size = int64(s.Len())
	s.store.saved = append(s.store.saved, s)
	slices.SortFunc(s.store.saved, func(a, b *snapshot) int { return int(b.meta.Index - a.meta.Index) })
	if disk := s.store.server.disk; !s.store.server.unguardedSnapshots && s.meta.Index > must(disk.LastIndex()) {
		return disk.DeleteRange(1, s.meta.Index)
	}
	return nil
}

// download is the body of an InstallSnapshot request. It fails unless the snapshot is ahead of all that the receiver has.
type download struct {
	io.Reader
	index    uint64
	receiver *process
}

func (d download) Read(buffer []byte) (int, error) {
	p := d.receiver
	if !p.server.unguardedSnapshots && d.index <= max(must(p.LastIndex()), must(p.newestSnapshot()).Index) {
		return 0, io.ErrUnexpectedEOF
	}
	return d.Reader.Read(buffer)
}
