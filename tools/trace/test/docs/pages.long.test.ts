import { testPages } from './page.js';

// The examples' pages are in example-pages.long.test.ts, so that the two files run in parallel.
testPages([
  ['docs/start/validate-your-program.md', undefined, 'TLC'],
  ['docs/start/check-your-reducer.md'],
  ['docs/check/agents.md'],
  ['docs/check/linearizability.md'],
  ['docs/check/traces.md'],
  ['docs/check/logs.md'],
  ['docs/check/paxos.md'],
  ['docs/reference/model-based-testing.md', undefined, undefined, 'docs/start/validate-your-program.md'],
  ['docs/internals/simulator.md'],
  ['docs/check/proofs.md'],
  ['docs/learn/3-simple-algorithms.md'],
  ['docs/learn/7-code.md'],
  ['docs/learn/8-system.md'],
  ['docs/learn/raft.md'],
  ['docs/learn/scenarios.md'],
  ['docs/check/model-based-testing.md', undefined, 'python3', 'docs/start/validate-your-program.md'],
]);
