// A test runner plugin for Stryker. Its command runner would start a process for each mutant, which takes longer than
// the check, and would not say why a check failed.
import type { Outcome } from '../reducers/outcomes.js';
import { loadMutant } from '../reducers/stryker.js';

const outcomeByCode = new Map<unknown, Outcome>([
  ['diverges', 'Diverges'],
  ['program-failed', 'Error'],
  ['mutated-state', 'Error'],
  ['unreadable-state', 'Error'],
  // The initial state is undefined.
  ['options', 'Error'],
  ['inconclusive', 'Inconclusive'],
]);

async function outcomeOf(bundle: string, id: string): Promise<Outcome> {
  const mutant = await loadMutant(bundle, id).catch(() => undefined);
  if (mutant === undefined) return 'Fails to load';
  try {
    await mutant.check();
    return 'Survives';
  } catch (error) {
    const outcome = outcomeByCode.get((error as { code?: unknown }).code);
    // A crash of Synod must not count as a kill.
    if (outcome === undefined) throw error;
    return outcome;
  }
}

function createRunner({ bundle }: { bundle: string }): object {
  return {
    capabilities: () => ({ reloadEnvironment: true }),
    async dryRun() {
      await (await loadMutant(bundle)).check();
      const success = 0;
      return { status: 'complete', tests: [{ id: 'check', name: 'check', status: success, timeSpentMs: 0 }] };
    },
    async mutantRun({ activeMutant }: { activeMutant: { id: string } }) {
      const outcome = await outcomeOf(bundle, activeMutant.id);
      if (outcome === 'Survives') return { status: 'survived', nrOfTests: 1 };
      return { status: 'killed', nrOfTests: 1, killedBy: ['check'], failureMessage: outcome };
    },
  };
}

export const strykerPlugins: readonly object[] = [
  { kind: 'TestRunner', name: 'synod', factory: Object.assign(createRunner, { inject: ['options'] }) },
];
