// `pnpm fuzz [--runs N]` runs each package's fuzzer with the same arguments, and stops at the first failure.
import { spawnSync } from 'node:child_process';

for (const name of ['tla', 'trace-validation']) {
  const args = [`packages/checker/${name}/fuzz/fuzz.ts`, ...process.argv.slice(2)];
  const { status } = spawnSync('tsx', args, { stdio: 'inherit' });
  if (status !== 0) process.exit(status ?? 2);
}
