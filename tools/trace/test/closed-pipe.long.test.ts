import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, it } from 'vitest';
import { main, root } from './synod.js';

const diverging = 'traces/executions/consensus-two-values.ndjson';

it.each([
  [['validate', diverging], 1],
  [['coverage', diverging, '--model', 'MCConsensus', '--json'], 1],
  [['explore', 'MCConsensus'], 0],
])('%j exits with %i although its output is not read', async (args, exitCode) => {
  const child = spawn(process.execPath, [main, ...args], { cwd: root, stdio: ['ignore', 'pipe', 'ignore'] });
  child.stdout.destroy();
  expect(await once(child, 'exit')).toEqual([exitCode, null]);
});
