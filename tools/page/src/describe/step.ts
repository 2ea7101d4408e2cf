import type { Conjunct } from '@synod/conformance/internal';
import { InputError, parseActionLabel } from '@synod/tla';
import { type BallotState, toBallotState } from '../state/ballot-state.js';
import { plainText } from '../state/values.js';
import type { StateText } from '../types.js';
import { guardFailure } from './guard.js';

/** The kind of marker that represents a step in the page's list of steps. */
export type Marker = 'prepare' | 'promise' | 'proposal' | 'vote' | 'other';

/** A step as the page presents it. */
export interface StepDescription {
  /** A sentence without a full stop, such as `a1 promises ballot 0`, or the label if there is no description. */
  readonly description: string;
  /** For example, `Phase1b(a1)`. */
  readonly label: string;
  /** The process that took the step. Each process has its own swimlane. */
  readonly lane: string;
  readonly marker: Marker;
  readonly value?: string | undefined;
  readonly ballot?: number | undefined;
}

/**
 * Describes a step of Paxos or Voting in English.
 *
 * @param fallback the description for a step of any other specification
 */
export function describeStep(
  label: string,
  after: StateText | undefined,
  fallback: string = label,
): StepDescription {
  const { name, args } = splitLabel(label);
  const [firstArg = ''] = args;
  const lane = acceptorActions.has(name) ? firstArg : '';
  const generic = { label, description: fallback, lane, marker: 'other' } as const;
  const ballotState = after && toBallotState(after);
  if (ballotState === undefined) return generic;
  const ballot = ballotState.promised.get(firstArg) ?? Number(firstArg);
  // An event may omit the parameters that a description needs.
  if (firstArg === '' || Number.isNaN(ballot)) return generic;
  const ballotStep = { ...generic, lane: `p${ballot}`, ballot };
  switch (name) {
    case 'Phase1a':
      return { ...ballotStep, description: `ballot ${firstArg} starts`, marker: 'prepare' };
    case 'Phase1b':
      return { ...generic, description: `${firstArg} promises ballot ${ballot}`, marker: 'promise', ballot };
    case 'Phase2a': {
      const value = args[1] ?? ballotState.proposed.get(ballot);
      return {
        ...ballotStep,
        description: `ballot ${firstArg} proposes ${value}`,
        marker: 'proposal',
        value,
      };
    }
    case 'IncreaseMaxBal':
      return {
        ...generic,
        description: `${firstArg} promises ballot ${args[1]}`,
        marker: 'promise',
        ballot,
      };
    case 'Phase2b':
    case 'VoteFor': {
      const value = currentVote(ballotState, firstArg);
      if (value === undefined) return generic;
      return {
        ...generic,
        description: `${firstArg} votes for ${value} in ballot ${ballot}`,
        marker: 'vote',
        value,
        ballot,
      };
    }
    default:
      return generic;
  }
}

/** The value that an acceptor voted for in its current ballot. */
function currentVote(ballotState: BallotState, acceptor: string): string | undefined {
  const ballot = ballotState.promised.get(acceptor);
  return ballotState.votes.find((vote) => vote.acceptor === acceptor && vote.ballot === ballot)?.value;
}

/** The actions of Paxos and Voting whose first argument is the acceptor that takes them. */
const acceptorActions = new Set(['Phase1b', 'Phase2b', 'IncreaseMaxBal', 'VoteFor']);

/** Splits a label into action and arguments. A trace event's label may not parse as TLA+: its strings are unquoted. */
function splitLabel(label: string): { readonly name: string; readonly args: readonly string[] } {
  try {
    const { name, parameters = [] } = parseActionLabel(label);
    return { name, args: parameters.map(plainText) };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    const [, name = label, args] = /^([^(]*)\((.*)\)$/s.exec(label) ?? [];
    return { name, args: args?.split(', ') ?? [] };
  }
}

/** For each step, finds the earlier steps whose messages it read, by matching step kinds and ballots. */
export function messageSources(
  steps: readonly { readonly marker: string; readonly ballot?: number | undefined }[],
): readonly (readonly number[])[] {
  const findLastBefore = (stepIndex: number, marker: Marker, ballot: number | undefined): number =>
    steps.slice(0, stepIndex).findLastIndex((step) => step.marker === marker && step.ballot === ballot);
  return steps.map(({ marker, ballot }, stepIndex) => {
    if (marker === 'promise')
      return [findLastBefore(stepIndex, 'prepare', ballot)].filter((index) => index >= 0);
    if (marker === 'vote')
      return [findLastBefore(stepIndex, 'proposal', ballot)].filter((index) => index >= 0);
    if (marker !== 'proposal') return [];
    return steps.slice(0, stepIndex).flatMap((step, index) => {
      return step.marker === 'promise' && step.ballot === ballot ? [index] : [];
    });
  });
}

/** Explains a disabled step of Paxos or Voting by its first false conjunct. Returns undefined for an unknown conjunct. */
export function explainDisabledStep(
  label: string,
  state: StateText,
  conjuncts: readonly Conjunct[],
): string | undefined {
  const ballotState = toBallotState(state);
  const { name, args } = splitLabel(label);
  const [first = '', second = '', third = ''] = args;
  const failure = ballotState && guardFailure(name, conjuncts, ballotState);
  if (failure === undefined) return undefined;
  const cannot =
    name === 'Phase2a'
      ? `ballot ${first} cannot propose ${second}`
      : `${first} cannot vote for ${third} in ballot ${second}`;
  switch (failure.kind) {
    case 'no-message':
      return `${first} has no ${name === 'Phase1b' ? 'ballot to promise' : 'proposal to vote for'}`;
    case 'promised':
      return name === 'Phase1b' || name === 'IncreaseMaxBal'
        ? `${first} has already promised ballot ${failure.promised}`
        : `${first} cannot vote in ballot ${failure.ballot}: it has promised ballot ${failure.promised}`;
    case 'already-proposed':
      return `ballot ${first} has already proposed ${failure.value}`;
    case 'no-quorum':
      return `${cannot} without a quorum of promises`;
    case 'other-vote-reported':
      return `${cannot}: a promise reports a vote for another value`;
    case 'already-voted':
      return `${first} has already voted in ballot ${second}`;
    default:
      return `${cannot}: ${failure.acceptor} has voted for another value in it`;
  }
}
