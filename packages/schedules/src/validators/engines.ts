// The engines of `synod validate` for the consensus protocols. Importing them takes long, so this file is loaded on demand.

import { loggedAcceptors, openProject, typeScriptTarget } from '@synod/models/internal';
import { checkRaftRun, type Members, raftActions, raftMembers } from '@synod/monitors/internal';
import type { StateSpace } from '@synod/state-space/internal';
import { InputError, type Json } from '@synod/tla';
import {
  reportTrace,
  SharedSearch,
  type Trace,
  type TraceEvent,
  type TraceReport,
} from '@synod/trace-validation/internal';
import { checkRun, loadObservedPaxos, paxosAcceptors, signatures } from '@synod/validate/internal';

/** Its functions throw an InputError for invalid input. */
export interface Engine {
  /** The constant that lists the members of the quorums. */
  readonly constant: 'Acceptor' | 'Voters';
  readonly actions: readonly string[];
  readonly rawParameters: boolean;
  readonly membersOf: (trace: Trace) => Members<Json>;
  /** The header must list the members. */
  readonly check: (trace: Trace) => TraceReport;
}

const files = ['the schedule'];

export async function openEngine(name: string): Promise<Engine> {
  if (name === 'Paxos') return openPaxos();
  if (name === 'ObservedPaxos') return openObservedPaxos();
  return {
    constant: 'Voters',
    actions: raftActions,
    rawParameters: false,
    membersOf: raftMembers,
    check: (trace) => checkRaftRun(trace, files),
  };
}

/** Compiling the module takes longer than a small search, so the searches of a process share it. */
let observedPaxos: ReturnType<typeof loadObservedPaxos> | undefined;

async function openObservedPaxos(): Promise<Engine> {
  observedPaxos ??= openProject(undefined).then(loadObservedPaxos);
  const loadModel = await observedPaxos;
  return {
    constant: 'Acceptor',
    actions: Object.keys(signatures),
    rawParameters: true,
    membersOf: ({ events }) => ({ names: paxosAcceptors(events) }),
    check: (trace) => checkRun({ trace, logs: [files] }, { loadModel, search: {} }),
  };
}

/** The model that was instantiated for the ballots and values of a conforming run. Most later runs fit one of a few. */
interface Instance {
  readonly acceptors: string;
  readonly search: SharedSearch;
  readonly report: TraceReport;
}

const [maxInstances, maxSearchSize] = [8, 20_000];

const theoremReason = 'true of every behaviour of Paxos, so not evaluated';

const uncheckedDecisions = {
  kind: 'decisions',
  name: 'decisions',
  status: 'waived',
  waiver: 'no-decisions',
  reason: 'Paxos.tla has no action for them. Assert that they agree, or use ObservedPaxos',
} as const;

async function openPaxos(): Promise<Engine> {
  const target = await typeScriptTarget(await openProject(undefined), 'Paxos', undefined, undefined);
  let instances: readonly Instance[] = [];
  return {
    constant: 'Acceptor',
    actions: ['Phase1a', 'Phase1b', 'Phase2a', 'Phase2b'],
    rawParameters: false,
    membersOf(trace) {
      if (!trace.events.some(lacksAcceptor)) return { names: loggedAcceptors(trace) };
      throw new InputError(
        'no-constants',
        'a step does not name its acceptor "a", so list Acceptor in "constants".',
      );
    },
    check(trace) {
      const acceptors = JSON.stringify(trace.header.constants.get('Acceptor'));
      instances = instances.filter(({ search }) => search.size < maxSearchSize);
      const known = instances.find((other) => other.acceptors === acceptors && accepts(other.search, trace));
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
      instances = [{ acceptors, search, report }, ...instances].slice(0, maxInstances);
      return report;
    },
  };
}

function lacksAcceptor({ action, parameters }: TraceEvent): boolean {
  const acceptor = parameters?.by === 'name' ? parameters.values.get('a') : parameters?.values[0];
  return acceptor === undefined && /^(?:Phase[12]b|Next)$/.test(action ?? '');
}

function accepts(search: SharedSearch, { events }: Trace): boolean {
  const progress = search.start();
  return events.every((event) => {
    search.push(progress, event);
    return progress.isClean && search.warnings.length === 0;
  });
}
