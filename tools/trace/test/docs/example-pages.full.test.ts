// @module-tag tlc
// @module-tag python
import { testPages } from './page.js';

testPages([
  ['examples/two-phase-commit/README.md', 'examples/two-phase-commit', 'TLC'],
  ['examples/logs/README.md', 'examples/logs'],
  ['examples/python-paxos/README.md', 'examples/python-paxos', 'python3'],
]);
