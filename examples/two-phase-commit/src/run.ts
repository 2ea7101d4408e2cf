import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { runInOneProcess } from './in-one-process.ts';
import { runInProcesses, runRole } from './in-processes.ts';
import { broken, type Options, rules } from './protocol.ts';

const usage = `usage: run.ts [--one-file [--seed N]] [--unable p2]… [--broken ${Object.keys(broken).join('|')}] [--out DIR]`;
const participants = ['p1', 'p2', 'p3'];

try {
  await main();
} catch (error) {
  console.error((error as Error).message);
  process.exitCode = 2;
}

async function main(): Promise<void> {
  const { values } = parseArgs({
    options: {
      // Runs all nodes in one process, which writes a single trace file.
      'one-file': { type: 'boolean', default: false },
      seed: { type: 'string', default: '1' },
      // The participants that vote no.
      unable: { type: 'string', multiple: true, default: [] },
      // The name of a bug to inject.
      broken: { type: 'string' },
      out: { type: 'string', default: 'traces' },
      // Internal options, which the program passes to its child processes.
      role: { type: 'string' },
      port: { type: 'string', default: '0' },
    },
  });
  const selectedRules = values.broken === undefined ? rules : broken[values.broken];
  const seed = Number(values.seed);
  const areNamesValid = values.unable.every((name) => participants.includes(name));
  if (selectedRules === undefined || !areNamesValid || !Number.isSafeInteger(seed)) throw new Error(usage);
  const options: Options = {
    participants,
    unable: values.unable,
    rules: selectedRules,
    out: values.out,
    seed,
  };
  if (values.role !== undefined) {
    runRole(values.role, Number(values.port), options);
    return;
  }
  mkdirSync(options.out, { recursive: true });
  for (const name of ['all', 'coordinator', ...participants]) {
    rmSync(join(options.out, `${name}.ndjson`), { force: true });
  }
  if (values['one-file']) runInOneProcess(options);
  else await runInProcesses(options);
}
