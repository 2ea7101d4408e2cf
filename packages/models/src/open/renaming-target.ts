// Validates a run against TLC's export of a bundled model, under the run's own names.
import {
  type Model as Export,
  type ModelValidation,
  type SearchOptions,
  type Trace,
  type TraceValidator,
  traceKey,
  validateAgainstSpace,
} from '@synod/conformance/internal';
import type { Constants } from '@synod/spec';
import { fromJson, InputError, key, set, type TlaSet, type TlaValue } from '@synod/tla';
import { counted } from '@synod/tla/internal';
import type { Model } from '../model.js';
import { ballotsOf, type Fitting } from './fitting.js';
import { mentioned } from './infer-constants.js';
import { renamedSpace } from './rename.js';
import { membersOf, runConstants } from './run-constants.js';
import { scalarRun } from './scalar-run.js';

/** Pairs of a model's name and a run's. */
type Names = readonly (readonly [TlaValue, TlaValue])[];

export function renamingTarget(graph: Export, fitting: Fitting): TraceValidator {
  const { name, warnings } = graph;
  return { name, warnings, judge: (trace, options) => validateRenamed(trace, graph, fitting, options) };
}

function validateRenamed(
  trace: Trace,
  { space, name }: Export,
  { model, defaults, unbounded }: Fitting,
  options: SearchOptions,
): ModelValidation {
  const { specification } = model.transcription;
  const run = scalarRun(trace, specification.name);
  const { show, interpret } = run;
  const { constants, bound, assumptions } = runConstants(run, specification, defaults);
  specification.constants({ ...model.constants, ...constants });
  const members = (constant: string): readonly TlaValue[] => membersOf(model.constants, constant);
  const acceptors = pairAcceptors(trace, model, constants);
  const { used, kept } = chooseValues(run.trace, membersOf(constants, 'Value'), members('Value').length);
  const { logged, all } = ballotsOf(run, model, members('Ballot').length, bound);
  const results = ballotChoices(logged, all, members('Ballot').length).map((ballots): ModelValidation => {
    const names = [
      ...acceptors,
      ...pair(members('Value'), kept.elements.map(show)),
      ...pair(members('Ballot'), ballots.map(show)),
    ];
    const none = [model.constants['None'], show(constants)['None']] as [TlaValue, TlaValue];
    const renamed = { ...renamedSpace(space, new Map([...names, none])), interpret };
    const target = { space: renamed, guards: undefined, constants: show(constants) };
    const result = validateAgainstSpace(run.shown, target, options);
    return { ...result, assumptions: [...assumptions, ...renamingText(name, names)] };
  });
  const best = results.reduce((a, b) => (matched(b) > matched(a) ? b : a));
  if (best.validation.outcome.conforms) return best;
  const excesses = [...excess(model, 'Value', used), ...excess(model, 'Ballot', logged.length)];
  try {
    const { ballots: _, ...explained } = unbounded.judge(trace, options);
    if (matched(explained) === matched(best)) return { ...explained, assumptions: best.assumptions ?? [] };
  } catch (error) {
    if (!(error instanceof InputError) || excesses.length === 0) throw error;
  }
  const cause = excesses.join('; ') || `the run may need more ballots than ${name} has`;
  return { ...best, assumptions, reason: withRemedy(cause, trace), code: 'beyond-model' };
}

function matched({ validation }: ModelValidation): number {
  return validation.outcome.matched;
}

function pair(ours: readonly TlaValue[], theirs: readonly TlaValue[]): Names {
  return theirs.map((name, i) => [ours[i] as TlaValue, name]);
}

/** @throws InputError unless the run has the model's quorums, and no others but their supersets */
function pairAcceptors(trace: Trace, { constants: ours, entry }: Model, theirs: Constants): Names {
  const names = new Map(pair(byWeight(ours), byWeight(theirs)));
  const [expected, count] = [ours, theirs].map((side) => membersOf(side, 'Acceptor').length);
  const renamed = minimalQuorums(ours).map((quorum) => set(quorum.elements.map((a) => names.get(a) ?? a)));
  if (count === expected && key(set(renamed)) === key(set(minimalQuorums(theirs)))) return [...names];
  const cause =
    count === expected
      ? `the run's quorums do not correspond to those of ${entry.name}, ${key(ours['Quorum'] as TlaValue)}`
      : `the run has ${counted(count ?? 0, 'acceptor')}, but ${entry.name} has ${expected}`;
  throw new InputError('other-constants', withRemedy(cause, trace), trace.header.place);
}

function minimalQuorums(constants: Constants): readonly TlaSet[] {
  const quorums = membersOf(constants, 'Quorum') as readonly TlaSet[];
  return quorums.filter((q) => !quorums.some((p) => p.size < q.size && p.elements.every((a) => q.has(a))));
}

export function byWeight(constants: Constants): readonly TlaValue[] {
  const quorums = minimalQuorums(constants);
  const weight = (acceptor: TlaValue): number => quorums.filter((quorum) => quorum.has(acceptor)).length;
  return membersOf(constants, 'Acceptor').toSorted((a, b) => weight(b) - weight(a));
}

/** No guard needs two values to differ, so a value that is never logged can be left out. */
function chooseValues(
  trace: Trace,
  declared: readonly TlaValue[],
  room: number,
): { used: number; kept: TlaSet } {
  const byKey = new Map(declared.map((value) => [traceKey(value), value]));
  const logged = mentioned(trace, 'Value').map((json) => byKey.get(key(fromJson(json))));
  const used = new Set(logged.filter((value) => value !== undefined));
  return { used: used.size, kept: set([...new Set([...used, ...declared])].slice(0, room)) };
}

/** The lowest logged ballots, with each stretch of the others that fills the model. */
function ballotChoices(logged: readonly TlaValue[], all: readonly TlaValue[], room: number): TlaValue[][] {
  const free = room - logged.length;
  if (free <= 0 || all.length === logged.length) return [logged.slice(0, room)];
  const others = all.filter((ballot) => !logged.includes(ballot));
  return others.map((_, i) => all.filter((b) => logged.includes(b) || others.slice(i, i + free).includes(b)));
}

function excess({ constants, entry }: Model, constant: string, count: number): readonly string[] {
  const { length } = membersOf(constants, constant);
  const text = `the run has ${counted(count, constant.toLowerCase())}, but ${entry.name} has ${length}`;
  return count > length ? [text] : [];
}

function withRemedy(cause: string, { events }: Trace): string {
  // The header of an instance no longer has the partition.
  return events[0]?.key !== undefined
    ? `${cause}. Use --engine model without --model: TLC cannot validate a partitioned log.`
    : `${cause}. Run the same command with --engine tlc, which gives TLC the run's own constants. It needs Java, and cannot --follow.`;
}

function renamingText(model: string, names: Names): readonly string[] {
  const changes = names
    .filter(([ours, theirs]) => ours !== theirs)
    .map(([ours, theirs]) => `${typeof ours === 'number' ? 'ballot ' : ''}${key(theirs)} as ${key(ours)}`);
  return changes.length === 0 ? [] : [`renamed for ${model}: ${changes.join(', ')}`];
}
