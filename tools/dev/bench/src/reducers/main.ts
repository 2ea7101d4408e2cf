// Mutation testing of examples/reducers, with `assertEquivalent` as the only test. `npm run trials` calls it.
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { runInNewContext } from 'node:vm';
import { installExample } from '../install-example.js';
import { withTempDir } from '../measure/temp-dir.js';
import { mutantMarkers, replaceTable } from '../output/performance-page.js';
import { eventsByExample } from './events.js';
import { compareInLockstep, type Program } from './lockstep.js';
import { type Behaviour, isConfirmed, type JudgedMutant, outcomeTable } from './outcomes.js';
import { bundleOf, type Example, loadMutant, runStryker, strykerPackages, timeoutMs } from './stryker.js';

const root = fileURLToPath(new URL('../../../../..', import.meta.url));
const examples = join(root, 'examples/reducers');
const { values } = parseArgs({ options: { write: { type: 'boolean' } } });

const results = await withTempDir(tmpdir(), async (project) => {
  installExample('reducers', project, strykerPackages);
  const byExample = new Map<string, readonly JudgedMutant[]>();
  for (const [example, events] of Object.entries(eventsByExample))
    byExample.set(example, await judgeMutants(project, example, events));
  return byExample;
});
const table = outcomeTable(results);
console.log(table);
if (![...results.values()].flat().every(isConfirmed)) process.exitCode = 1;
else if (values.write) await replaceTable(join(examples, 'README.md'), table, mutantMarkers);

async function judgeMutants(
  project: string,
  example: string,
  events: readonly object[],
): Promise<readonly JudgedMutant[]> {
  console.log(`Mutating ${example}`);
  const mutants = runStryker(project, example);
  const bundle = bundleOf(project, example);
  const { program: original } = await loadMutant(bundle);
  const judged: JudgedMutant[] = [];
  for (const { id, description, outcome } of mutants) {
    const behaviour = await behaviourOf(original, loadMutant(bundle, id), events);
    const mutant = { description, outcome, behaviour };
    const line = `${description} (Synod: ${outcome}; oracle: ${behaviour})`;
    if (!isConfirmed(mutant)) console.log(`  FAILED ${line}`);
    else if (outcome !== 'Diverges') console.log(`  ${line}`);
    judged.push(mutant);
  }
  return judged;
}

async function behaviourOf(
  original: Program,
  loading: Promise<Example>,
  events: readonly object[],
): Promise<Behaviour> {
  try {
    const { program: mutant } = await loading;
    const compare = (): Behaviour => compareInLockstep(original, mutant, events);
    // Unlike a timer, this interrupts an infinite loop.
    return runInNewContext('compare()', { compare }, { timeout: timeoutMs }) as Behaviour;
  } catch (error) {
    return (error as { code?: unknown }).code === 'ERR_SCRIPT_EXECUTION_TIMEOUT' ? 'hangs' : 'throws';
  }
}
