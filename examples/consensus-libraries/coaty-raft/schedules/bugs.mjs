import assert from 'node:assert/strict';
import Module, { createRequire } from 'node:module';

/** Each removes a text from the library's raft.js, and so breaks a rule of ObservedRaft. */
export const bugs = {
  'no-election-restriction': {
    removed: ' && this.raftLog.isUpToDate(m.index, m.logTerm)',
    rule: 'ElectionRestriction',
  },
  'second-vote': { removed: ' && this.vote === raft_pb_1.ridnone', rule: 'OneVotePerTerm' },
  'vote-not-saved': { removed: 'this.vote = m.from;', rule: 'LeaderHasMajority' },
};

/** Patches the library as Node loads it, so the installed files stay unchanged. */
export function seedBug(name) {
  const { removed } = bugs[name];
  const require = createRequire(import.meta.url);
  const target = require.resolve('@coaty/consensus.raft/ported/raft.js');
  assert.ok(!(target in require.cache), 'the library is already loaded');
  const compile = Module.prototype._compile;
  Module.prototype._compile = function (source, file, ...rest) {
    if (file !== target) return compile.call(this, source, file, ...rest);
    const parts = source.split(removed);
    assert.equal(parts.length, 2, `raft.js must contain this once: ${removed}`);
    return compile.call(this, parts.join(''), file, ...rest);
  };
}
