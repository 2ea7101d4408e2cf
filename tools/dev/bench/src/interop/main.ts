// Runs one trial with the real etcd or kube-apiserver from PATH. `npm run trials` calls it.
import { spawnSync } from 'node:child_process';
import { tmpdir } from 'node:os';
import { withTempDir } from '../measure/temp-dir.js';
import { kubernetesTrial } from './kubernetes.js';
import { etcdImportTrial, kubernetesMigrationTrial } from './migration.js';
import { Trial } from './trial.js';

type Definition = readonly [run: (trial: Trial) => Promise<void>, ...programs: string[]];

const trials = new Map<string | undefined, Definition>([
  ['etcd-import', [etcdImportTrial, 'etcd']],
  ['kubernetes', [kubernetesTrial, 'kube-apiserver']],
  ['kubernetes-migration', [kubernetesMigrationTrial, 'etcd', 'kube-apiserver']],
]);

/** Automake's exit code for a skipped test. */
const skipped = 77;

process.exitCode = await main(trials.get(process.argv[2]));

async function main(definition: Definition | undefined): Promise<number> {
  if (definition === undefined) {
    console.error(`Expected one of: ${[...trials.keys()].join(', ')}.`);
    return 2;
  }
  const [run, ...programs] = definition;
  for (const program of programs) {
    const { error, stdout } = spawnSync(program, ['--version'], { encoding: 'utf8' });
    if (error !== undefined) {
      console.log(`skipped: ${program} is not on PATH`);
      return skipped;
    }
    console.log(stdout.split('\n')[0]);
  }
  return withTempDir(tmpdir(), async (folder, signal) => {
    const trial = new Trial(folder, signal);
    try {
      await run(trial);
      return 0;
    } catch (error) {
      console.error(error);
      return 1;
    } finally {
      await trial.stopAll();
    }
  });
}
