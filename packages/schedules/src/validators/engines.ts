// The engines of `synod validate` for the consensus protocols. Importing them takes long, so this file is loaded on demand.

import { remarkOn } from '@synod/checklist/internal';
import { openProject, typeScriptTarget } from '@synod/models/internal';
import { checkRaftRun, raftActions } from '@synod/monitors/internal';
import type { StateSpace } from '@synod/state-space/internal';
import { reportTrace, SharedSearch, type Trace, type TraceReport } from '@synod/trace-validation/internal';
import { checkRun, loadObservedPaxos, signatures } from '@synod/validate/internal';

/** Its functions throw an InputError for invalid input. */
export interface Engine {
  readonly actions: readonly string[];
  readonly rawParameters: boolean;
  readonly check: (trace: Trace) => TraceReport;
}

const files = ['the schedule'];

export async function openEngine(name: string): Promise<Engine> {
  if (name === 'Paxos') return openPaxos();
  if (name === 'ObservedPaxos') return openObservedPaxos();
  return {
    actions: raftActions,
    rawParameters: false,
    check: (trace) => checkRaftRun(trace, files),
  };
}

/** Compiling the module takes longer than a small search, so the searches of a process share it. */
let observedPaxos: ReturnType<typeof loadObservedPaxos> | undefined;

async function openObservedPaxos(): Promise<Engine> {
  observedPaxos ??= openProject(undefined).then(loadObservedPaxos);
  const loadModel = await observedPaxos;
  return {
    actions: Object.keys(signatures),
    rawParameters: true,
    check: (trace) => checkRun({ trace, logs: [files] }, { loadModel, search: {} }),
  };
}

/** The model that was instantiated for the ballots and values of a conforming run. Most later runs fit one of a few. */
interface Instance {
  readonly search: SharedSearch;
  readonly report: TraceReport;
}

const [maxInstances, maxSearchSize] = [8, 20_000];

const theoremReason = 'true of every behaviour of Paxos, so not evaluated';

const uncheckedDecisions = remarkOn(
  { kind: 'decisions', name: 'decisions' },
  'no-decisions',
  'Paxos.tla has no action for them. Assert that they agree, or use ObservedPaxos',
);

async function openPaxos(): Promise<Engine> {
  const target = await typeScriptTarget(await openProject(undefined), 'Paxos', undefined, undefined);
  let instances: readonly Instance[] = [];
  return {
    actions: ['Phase1a', 'Phase1b', 'Phase2a', 'Phase2b'],
    rawParameters: false,
    check(trace) {
      instances = instances.filter(({ search }) => search.size < maxSearchSize);
      const known = instances.find((other) => accepts(other.search, trace));
      if (known !== undefined) {
        instances = [known, ...instances.filter((other) => other !== known)];
        return known.report;
      }
      let space: StateSpace | undefined;
      const found = reportTrace(trace, target, files, {
        invariants: false,
        onJudged: ({ validation }) => void (space = validation.space),
      });
      if (found.verdict !== 'conforms') return found;
      const unchecked = (found.unchecked ?? []).map((check) =>
        check.kind === 'invariant' || check.kind === 'property' ? { ...check, reason: theoremReason } : check,
      );
      const report = { ...found, unchecked: [...unchecked, uncheckedDecisions] };
      const search = new SharedSearch(trace.header, space as StateSpace, { invariants: false });
      instances = [{ search, report }, ...instances].slice(0, maxInstances);
      return report;
    },
  };
}

function accepts(search: SharedSearch, { events }: Trace): boolean {
  const progress = search.start();
  return events.every((event) => {
    search.push(progress, event);
    return progress.isClean && search.warnings.length === 0;
  });
}
