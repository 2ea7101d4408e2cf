import { testPages } from './page.js';

// The examples' pages are in example-pages.long.test.ts, so that the two files run in parallel.
testPages([
  ['docs/coverage.md', 'examples/logs'],
  ['docs/bring-your-own.md', undefined, 'TLC'],
  ['docs/drive-protocol.md', undefined, 'python3'],
  ['docs/simulator.md'],
  ['docs/raft.md'],
  ['docs/stories.md'],
  ['docs/why-paxos.md'],
  ['docs/generated-tests.md', undefined, undefined, 'docs/bring-your-own.md'],
]);
