import { testPages } from './page.js';

// The examples' pages are in example-pages.long.test.ts, so that the two files run in parallel.
testPages([
  ['docs/validate-your-program.md', undefined, 'TLC'],
  ['docs/check-your-reducer.md'],
  ['docs/agents.md'],
  ['docs/linearizability.md'],
  ['docs/simulator.md'],
  ['docs/proofs.md'],
  ['docs/learn/3-simple-algorithms.md'],
  ['docs/learn/7-code.md'],
  ['docs/learn/8-system.md'],
  ['docs/learn/raft.md'],
  ['docs/learn/scenarios.md'],
  ['docs/model-based-testing.md', undefined, 'python3', 'docs/validate-your-program.md'],
]);
