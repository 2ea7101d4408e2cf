// Consensus, Voting and Paxos treat all names alike and only compare ballots. So a bounded model of them can validate a
// run that has other constants.
import { type Trace, type TraceValidator, traceKey } from '@synod/conformance/internal';
import type { Constants } from '@synod/spec';
import { type TlaValue } from '@synod/tla';
import { type Model, openModel } from '../model.js';
import type { Project } from '../project.js';
import { chooseModels } from './bundled.js';
import { chooseBallots, loggedBallots } from './logged-ballots.js';
import { ballotValue } from './ranked-space.js';
import { membersOf } from './run-constants.js';
import { type ScalarRun, scalarRun, singleDecree } from './scalar-run.js';
import { traceConstants } from './trace-constants.js';
import { typeScriptTarget } from './typescript-target.js';

/** A bundled model for runs whose constants are not its own. */
export interface Fitting {
  readonly model: Model;
  /** The model's constants, if the user chose it and the run has its acceptors. */
  readonly defaults: Constants | undefined;
  /** Confirms that no bound causes a rejection, and explains it in the run's own terms. */
  readonly unbounded: TraceValidator;
}

/**
 * @param name the model. Default: the smallest bundled export with enough acceptors
 * @returns undefined if the model takes the trace as it is, or cannot be fitted to one
 */
export async function openFitting(
  project: Project,
  trace: Trace,
  name: string | undefined,
): Promise<Fitting | undefined> {
  const { spec, format, constants } = trace.header;
  const entries = chooseModels(
    project,
    name ? [name] : [],
    (entry) => entry.committed && entry.module === spec,
  )
    .filter(({ module }) => singleDecree.has(module) && (spec ?? module) === module && format === 'synod')
    .toSorted((a, b) => a.distinct - b.distinct);
  const opened = await Promise.all(entries.map((entry) => openModel(project, entry)));
  const models = opened.filter(({ hasCustomInit }) => !hasCustomInit);
  const largest = models.at(-1);
  if (largest === undefined) return undefined;
  const run = scalarRun(trace, largest.entry.module);
  const declared = traceConstants(run.trace, [...constants.keys()]);
  const acceptors = membersOf(declared, 'Acceptor').length;
  const large = models.find((candidate) => membersOf(candidate.constants, 'Acceptor').length >= acceptors);
  const model = large ?? largest;
  const differing = Object.entries(declared)
    .filter(([constant, value]) => traceKey(value) !== traceKey(model.constants[constant] ?? ''))
    .map(([constant]) => constant);
  const hasModelNames = differing.length === 0 && run.trace === trace;
  if (name !== undefined && hasModelNames && hasBallotsOf(model, run)) return undefined;
  const base = name === undefined || differing.includes('Acceptor') ? undefined : model;
  const unbounded = await typeScriptTarget(project, model.entry.module, base, undefined);
  return { model, defaults: base?.constants, unbounded };
}

function hasBallotsOf({ constants, transcription }: Model, run: ScalarRun): boolean {
  const { length } = membersOf(constants, 'Ballot');
  return loggedBallots(run, transcription.specification).logged.every((ballot) => ballot < length);
}

/** The ballots that a trace names, and up to `perGap` others around each if it leaves some open. Both ascend. */
export function ballotsOf(
  run: ScalarRun,
  { transcription }: Model,
  perGap: number,
  bound: number | undefined,
): { readonly logged: readonly TlaValue[]; readonly all: readonly TlaValue[] } {
  const { logged, named, unnamed } = loggedBallots(run, transcription.specification);
  const highest = run.ballots?.highest ?? BigInt(bound ?? (named.at(-1) as bigint) + BigInt(perGap));
  const allowed = logged.filter((ballot) => ballot <= highest);
  const all = unnamed === 0 ? allowed : (chooseBallots(named, highest, perGap, Infinity) ?? []);
  return { logged: allowed.map(ballotValue), all: all.map(ballotValue) };
}
