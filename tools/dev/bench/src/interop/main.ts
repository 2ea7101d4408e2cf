// Runs one interoperability test with the real etcd or kube-apiserver from PATH. `npm run trials` calls it.
import { spawnSync } from 'node:child_process';
import { tmpdir } from 'node:os';
import { withTempDir } from '../measure/temp-dir.js';
import { Harness } from './harness.js';
import { testKubernetes } from './kubernetes.js';
import { testEtcdImport, testKubernetesMigration } from './migration.js';

type Definition = readonly [run: (harness: Harness) => Promise<void>, ...programs: string[]];

const tests = new Map<string | undefined, Definition>([
  ['etcd-import', [testEtcdImport, 'etcd']],
  ['kubernetes', [testKubernetes, 'kube-apiserver']],
  ['kubernetes-migration', [testKubernetesMigration, 'etcd', 'kube-apiserver']],
]);

/** Automake's exit code for a skipped test. */
const skippedExitCode = 77;

process.exitCode = await main(tests.get(process.argv[2]));

async function main(definition: Definition | undefined): Promise<number> {
  if (definition === undefined) {
    console.error(`Expected one of: ${[...tests.keys()].join(', ')}.`);
    return 2;
  }
  const [run, ...programs] = definition;
  for (const program of programs) {
    const { error, stdout } = spawnSync(program, ['--version'], { encoding: 'utf8' });
    if (error !== undefined) {
      console.log(`skipped: ${program} is not on PATH`);
      return skippedExitCode;
    }
    console.log(stdout.split('\n')[0]);
  }
  return withTempDir(tmpdir(), async (dir, signal) => {
    const harness = new Harness(dir, signal);
    try {
      await run(harness);
      return 0;
    } catch (error) {
      console.error(error);
      return 1;
    } finally {
      await harness.stopAll();
    }
  });
}
