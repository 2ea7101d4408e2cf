import { type Trace, traceKey } from '@synod/conformance/internal';
import type { Constants } from '@synod/spec';
import { interval, modelValue, set } from '@synod/tla';
import { ballotsOf, type Fitting } from './fitting.js';
import { ballotFields } from './ranked-space.js';
import { type Rename, renamePattern } from './rename.js';
import { membersOf, runConstants } from './run-constants.js';
import { scalarRun } from './scalar-run.js';
import { mapPatterns } from './terms.js';

const valueFields = new Set(['v', 'val', 'mval', 'maxVal', 'chosen']);

/**
 * The constants and the trace for TLC. The modules need the ballots to be 0..n. Values are renamed because TLC lacks
 * large integers and some characters, and so that runs of one size share a process.
 *
 * @throws InputError if a constant is unknown or invalid, or cannot be inferred
 */
export function fitToTlc(
  trace: Trace,
  { model, defaults }: Fitting,
): { readonly trace: Trace; readonly constants: Constants; readonly assumptions: readonly string[] } {
  const { specification } = model.transcription;
  const run = scalarRun(trace, specification.name);
  const { constants, bound, assumptions } = runConstants(run, specification, defaults);
  specification.constants({ ...model.constants, ...constants });
  const declared = bound === undefined ? undefined : interval(0, bound).elements;
  const ofModel = membersOf(model.constants, 'Ballot');
  // Each unnamed ballot doubles the states of hidden steps, so a gap gets only one.
  const needed = ballotsOf(run, model, run.ballots?.areListed === true ? Infinity : 1, undefined).all;
  const ballots = declared ?? (needed.every((ballot) => ofModel.includes(ballot)) ? ofModel : needed);
  const ranks = new Map(ballots.map((ballot, i) => [ballot, i]));
  const values = new Map(membersOf(constants, 'Value').map((value, i) => [traceKey(value), `v${i + 1}`]));
  const Value = set(Array.from(values.values(), (name) => modelValue(name)));
  const { None, ...others } = constants;
  if (None !== undefined) values.set(traceKey(None), 'None');
  // What is not in the constants must not be mistaken for a new name.
  const rename: Rename = (scalar, field) => {
    if (valueFields.has(field)) return values.get(traceKey(scalar)) ?? 'unknown';
    const isBallot = field === 'b' || ballotFields.has(field);
    return isBallot && scalar !== -1 ? (ranks.get(scalar) ?? ranks.size) : scalar;
  };
  const renamed = mapPatterns(run.trace, (pattern, field) => renamePattern(pattern, field, rename));
  return {
    // The header's constants have the old names.
    trace: { ...renamed, header: { ...renamed.header, constants: new Map() } },
    constants: { ...others, Value, ...('Ballot' in model.constants && { Ballot: set(ranks.values()) }) },
    assumptions,
  };
}
