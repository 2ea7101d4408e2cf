import { testPages } from './page.js';

// The examples' pages are in example-pages.long.test.ts, so that the two files run in parallel.
testPages([
  ['docs/coverage.md', 'examples/logs'],
  ['docs/validate-your-program.md', undefined, 'TLC'],
  ['docs/drive-protocol.md', undefined, 'python3'],
  ['docs/simulator.md'],
  ['docs/proofs.md'],
  ['docs/learn/3-simple-algorithms.md'],
  ['docs/learn/7-code.md'],
  ['docs/learn/8-system.md'],
  ['docs/learn/raft.md'],
  ['docs/learn/scenarios.md'],
  ['docs/model-based-testing.md', undefined, undefined, 'docs/validate-your-program.md'],
]);
