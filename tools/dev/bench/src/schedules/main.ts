// Reproduces the reported races of examples/async-libraries. `npm run trials` calls it.
import { spawnSync } from 'node:child_process';
import { tmpdir } from 'node:os';
import { installExample } from '../install-example.js';
import { withTempDir } from '../measure/temp-dir.js';

process.exitCode = await withTempDir(tmpdir(), async (project) => {
  // pg-pool has pg as a peer dependency, but the scenarios mock the client.
  installExample('async-libraries', project, ['--legacy-peer-deps']);
  return spawnSync(process.execPath, ['trial.mjs'], { cwd: project, stdio: 'inherit' }).status ?? 1;
});
