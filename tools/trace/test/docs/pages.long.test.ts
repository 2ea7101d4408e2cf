// @module-tag tlc
// @module-tag python
import { testPages } from './page.js';

// The examples' pages are in example-pages.full.test.ts, so that the two files run in parallel.
testPages([
  ['docs/start/install.md'],
  ['docs/start/first-model.md'],
  ['docs/start/common-errors.md'],
  ['docs/start/validate-your-program.md'],
  ['docs/start/check-your-reducer.md'],
  ['docs/start/import-paxos.md'],
  ['tools/trace/test/docs/calling-paxos.md'],
  ['docs/check/model-checking.md'],
  ['docs/check/refinement.md'],
  ['docs/check/large-models.md'],
  ['docs/reference/vacuity.md'],
  ['docs/reference/events-and-values.md'],
  ['docs/check/ci.md'],
  ['docs/check/web-ui.md'],
  ['docs/check/pluscal.md', undefined, 'TLC'],
  ['docs/check/tlc-states.md', undefined, 'TLC', 'docs/start/validate-your-program.md'],
  ['docs/check/agents.md'],
  ['docs/check/linearizability.md'],
  ['docs/check/traces.md'],
  ['docs/check/logs.md'],
  ['docs/check/paxos.md', undefined, 'TLC'],
  ['docs/reference/model-based-testing.md', undefined, undefined, 'docs/start/validate-your-program.md'],
  ['docs/reference/paxos-step-by-step.md'],
  ['docs/internals/simulator.md'],
  ['docs/check/proofs.md'],
  ['docs/check/raft.md'],
  ['docs/learn/3-simple-algorithms.md'],
  ['docs/learn/7-code.md'],
  ['docs/learn/8-system.md'],
  ['docs/learn/raft.md'],
  ['docs/learn/scenarios.md'],
  ['docs/check/model-based-testing.md', undefined, 'python3', 'docs/start/validate-your-program.md'],
]);
