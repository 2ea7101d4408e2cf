// Reads the header of a trace of ObservedPaxos.

import {
  type Ballot,
  ballotAdvice,
  canonicalText,
  elementsOf,
  nameText,
  readBallot,
} from '@synod/models/internal';
import { didYouMean, type TraceHeader } from '@synod/state-space/internal';
import { InputError, type Json } from '@synod/tla';
import { rules } from './rules.js';

/** Any `size` acceptors are a quorum, and so is each of `sets`. */
export interface Quorums {
  readonly size: number;
  readonly sets: readonly (readonly string[])[];
}

export interface PaxosConstants {
  readonly acceptors: readonly string[];
  readonly phase1: Quorums;
  readonly phase2: Quorums;
  readonly firstBallot: Ballot | undefined;
  readonly noOps: readonly string[];
  readonly waived: readonly string[];
  /** Whether the groups continue one log. Undefined if the header does not say. */
  readonly isOneLog: boolean | undefined;
}

const constantNames = ['Acceptor', 'Quorum', 'Quorum1', 'Quorum2', 'FirstBallot', 'NoOp', 'Waived', 'OneLog'];

type Fail = (name: string, problem: string) => never;

/** @throws InputError if a constant is invalid, or the header has a field that would have to be ignored */
export function readConstants(header: TraceHeader): PaxosConstants {
  assertNoOtherFields(header);
  const { constants, place } = header;
  const fail: Fail = (name, problem) => {
    throw new InputError('constants', `constants.${name}: ${problem}.`, place);
  };
  const list = (name: string): readonly Json[] =>
    elementsOf(constants.get(name) ?? [], '#set') ?? fail(name, 'expected an array');
  for (const name of constants.keys())
    if (!constantNames.includes(name))
      fail(
        name,
        `a trace of ObservedPaxos can set only ${constantNames.join(', ')}${didYouMean(name, constantNames)}`,
      );
  const acceptors = list('Acceptor').map(nameText);
  if (acceptors.length === 0 || new Set(acceptors).size < acceptors.length)
    fail(
      'Acceptor',
      'list each acceptor once, even one that logs nothing: "constants": {"Acceptor": ["a", "b", "c"]}',
    );
  const waived = list('Waived').map(nameText);
  const waivable = Object.entries(rules).flatMap(([name, { isWaivable }]) => (isWaivable ? name : []));
  for (const name of waived)
    if (!waivable.includes(name))
      fail('Waived', `${name} cannot be waived; expected one of ${waivable.join(', ')}`);
  const first = constants.get('FirstBallot');
  const isOneLog = constants.get('OneLog');
  if (isOneLog !== undefined && typeof isOneLog !== 'boolean') fail('OneLog', 'expected true or false');
  return {
    acceptors,
    isOneLog,
    ...readQuorums(constants, acceptors, fail),
    firstBallot:
      first === undefined
        ? undefined
        : (readBallot(first) ?? fail('FirstBallot', `expected ${ballotAdvice}`)),
    noOps: list('NoOp').map(canonicalText),
    waived: [...new Set(waived)],
  };
}

function assertNoOtherFields({ hidden, repeatable = [], init, partition, place }: TraceHeader): void {
  const problems = [
    [hidden.length > 0, 'hidden', 'log every step, or waive the rule that needs it'],
    [repeatable.length > 0, 'repeatable', 'any line may be repeated without it'],
    [init.size > 0, 'init', 'a trace starts with the first start of the cluster'],
    [partition !== undefined, 'partitionBy', 'log the key as "slot"'],
  ] as const;
  for (const [isSet, field, advice] of problems)
    if (isSet)
      throw new InputError('trace-field', `${field}: not supported for ObservedPaxos; ${advice}.`, place);
}

function readQuorums(
  constants: TraceHeader['constants'],
  acceptors: readonly string[],
  fail: Fail,
): Pick<PaxosConstants, 'phase1' | 'phase2'> {
  const read = (name: string): Quorums => {
    const json = constants.get(name) ?? Math.floor(acceptors.length / 2) + 1;
    if (typeof json === 'number' && json >= 1 && json <= acceptors.length) return { size: json, sets: [] };
    const sets = (elementsOf(json, '#set') ?? []).map((quorum) => [
      ...new Set(elementsOf(quorum, '#set')?.map(nameText)),
    ]);
    if (sets.length === 0 || sets.some((quorum) => quorum.length === 0))
      fail(name, `expected a size from 1 to ${acceptors.length}, or an array of arrays of acceptors`);
    const unknown = sets.flat().find((member) => !acceptors.includes(member));
    if (unknown !== undefined) fail(name, `${unknown} is not listed in Acceptor`);
    return { size: acceptors.length, sets };
  };
  const phases = ['Quorum1', 'Quorum2'].filter((name) => constants.has(name));
  const [name1 = 'Quorum', name2 = 'Quorum'] = phases;
  if (phases.length === 1 || (phases.length === 2 && constants.has('Quorum')))
    fail(name1, 'set either Quorum, or both Quorum1 and Quorum2');
  const [phase1, phase2] = [read(name1), read(name2)];
  for (const [own, other] of [
    [phase1, phase2],
    [phase2, phase1],
  ] as const) {
    for (const quorum of [acceptors.slice(0, own.size), ...own.sets]) {
      const rest = acceptors.filter((acceptor) => !quorum.includes(acceptor));
      if (hasQuorum(other, rest))
        fail(name1, `quorums must intersect, but {${quorum.join(', ')}} and {${rest.join(', ')}} do not`);
    }
  }
  return { phase1, phase2 };
}

export function hasQuorum({ size, sets }: Quorums, acceptors: readonly string[]): boolean {
  const members = new Set(acceptors);
  return members.size >= size || sets.some((quorum) => quorum.every((member) => members.has(member)));
}
