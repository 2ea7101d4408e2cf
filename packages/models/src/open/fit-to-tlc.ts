import { integerKey, type Trace, traceKey } from '@synod/conformance/internal';
import type { Constants, Specification } from '@synod/spec';
import { interval, modelValue, set } from '@synod/tla';
import { ballotsOf, type Fitting } from './fitting.js';
import { hidesPrepares, namesProposals, prepareConstraint } from './hidden-prepares.js';
import { loggedBallots } from './logged-ballots.js';
import { ballotFields, baseName } from './ranked-space.js';
import { type Rename, renamePattern, renameValue } from './rename.js';
import { byWeight } from './renaming-target.js';
import { membersOf, runConstants } from './run-constants.js';
import { type ScalarRun, scalarRun } from './scalar-run.js';
import { mapPatterns } from './terms.js';

const valueFields = new Set(['v', 'val', 'mval', 'maxVal', 'chosen']);

/** Only runs with equal constants share a JVM, so the sizes are rounded up to these multiples. */
const ballotMultiple = 12;
const valueMultiple = 6;

interface FittedRun {
  readonly trace: Trace;
  readonly constants: Constants;
  readonly assumptions: readonly string[];
  readonly actionConstraint: string | undefined;
}

/**
 * The constants and the trace for TLC. The modules need the ballots to be 0..n. Acceptors and values are renamed because
 * TLC lacks large integers and some characters, and so that runs of one size share a process.
 *
 * @throws InputError if a constant is unknown or invalid, or cannot be inferred
 */
export function fitToTlc(trace: Trace, { model, defaults }: Fitting): FittedRun {
  const { specification } = model.transcription;
  const run = scalarRun(trace, specification.name);
  const { constants, bound, assumptions } = runConstants(run, specification, defaults);
  specification.constants({ ...model.constants, ...constants });
  const declared = bound === undefined ? undefined : interval(0, bound).elements;
  const ofModel = membersOf(model.constants, 'Ballot');
  // Each unnamed ballot multiplies the states of hidden steps, so a gap gets only one.
  const perGap = run.ballots?.areListed === true ? Infinity : 1;
  const { logged, all: needed } = ballotsOf(run, model, perGap, undefined);
  const ballots = declared ?? (needed.every((ballot) => ofModel.includes(ballot)) ? ofModel : needed);
  const ranks = new Map(ballots.map((ballot, i) => [ballot, i]));
  const values = new Map(membersOf(constants, 'Value').map((value, i) => [traceKey(value), `v${i + 1}`]));
  const isPadded = allowsSpares(run, specification);
  const indexes = (count: number, multiple: number): readonly number[] =>
    Array.from({ length: isPadded ? multiple * Math.ceil(count / multiple) : count }, (_, i) => i);
  const Value = set(indexes(values.size, valueMultiple).map((i) => modelValue(`v${i + 1}`)));
  const Ballot = set(indexes(ranks.size, ballotMultiple));
  const acceptors = new Map(byWeight(constants).map((acceptor, i) => [traceKey(acceptor), `a${i + 1}`]));
  const { None, Value: _, ...members } = constants;
  if (None !== undefined) values.set(traceKey(None), 'None');
  // What is not in the constants must not be mistaken for a new name.
  const rename: Rename = (scalar, field) => {
    if (valueFields.has(field)) return values.get(traceKey(scalar)) ?? 'unknown';
    // An array starts at 0 if the acceptors do.
    if (field === 'index') return rename(Number(scalar) - Number(acceptors.has('0')), 'a');
    if (field === 'a' || field === 'acc')
      return acceptors.get(traceKey(scalar)) ?? acceptors.get(`${integerKey(scalar)}`) ?? 'unknown';
    const isBallot = field === 'b' || ballotFields.has(field);
    return isBallot && scalar !== -1 ? (ranks.get(scalar) ?? Ballot.size) : scalar;
  };
  const renamed = mapPatterns(run.trace, (pattern, field) => renamePattern(pattern, field, rename));
  const others = renameValue(members, '', (name) => modelValue(rename(name, 'a') as string)) as Constants;
  const proposed = namesProposals(run.trace, specification) ? logged : ballots;
  const constraint = prepareConstraint(proposed.flatMap((ballot) => ranks.get(ballot) ?? []));
  return {
    // The header's constants have the old names.
    trace: { ...renamed, header: { ...renamed.header, constants: new Map() } },
    constants: { ...others, Value, ...('Ballot' in model.constants && { Ballot }) },
    assumptions,
    actionConstraint: hidesPrepares(run.trace, specification) ? constraint : undefined,
  };
}

/** Whether spare ballots and values cannot change the verdict, or multiply the states of hidden steps. */
function allowsSpares(run: ScalarRun, specification: Specification): boolean {
  const { header, events } = run.trace;
  // An operator such as Message would show them.
  const operators = events.flatMap(({ derived }) => Array.from(derived.keys(), baseName));
  return (
    header.hidden.length === 0 &&
    loggedBallots(run, specification).unnamed === 0 &&
    operators.every((name) => name === 'chosen' || name === 'votes')
  );
}
