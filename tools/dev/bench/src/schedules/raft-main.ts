// Searches for election bugs seeded in @coaty/consensus.raft. `npm run trials` calls it.
import { execFileSync, spawnSync } from 'node:child_process';
import { tmpdir } from 'node:os';
import { installExample } from '../install-example.js';
import { withTempDir } from '../measure/temp-dir.js';

process.exitCode = await withTempDir(tmpdir(), async (project) => {
  installExample('consensus-libraries/coaty-raft', project, []);
  const options = { cwd: project, stdio: 'inherit' } as const;
  execFileSync(process.execPath, ['node_modules/typescript/bin/tsc'], options);
  return spawnSync(process.execPath, ['schedules/trial.mjs', ...process.argv.slice(2)], options).status ?? 1;
});
