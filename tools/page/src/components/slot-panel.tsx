import type { PaxosStep, PaxosView } from '@synod/conformance/internal';
import type { JSX } from 'preact';
import { maxBallotColumns } from '../limits.js';
import type { BallotState, Vote } from '../state/ballot-state.js';
import { BallotDiagram, BallotLegend } from './ballot-diagram.js';
import { Panel } from './common.js';

const voteOf = ({ process, ballot, value }: PaxosStep): Vote => ({ acceptor: process, ballot, value });
const valuesOf = (steps: readonly PaxosStep[]): ReadonlyMap<number, string> =>
  new Map(steps.map(({ ballot, value }) => [ballot, value]));
const isVote = ({ action }: PaxosStep): boolean => action === 'Accept';

/** The ballot diagram of the selected line's slot, in a run of the Paxos kit. */
export function SlotPanel({ view, position }: { view: PaxosView; position: number }): JSX.Element | null {
  const { steps, allowed, ballotTexts, memberships } = view;
  const current = steps[position - 1];
  if (current === undefined) return null;
  const taken = steps.slice(0, Math.min(position, allowed)).filter(({ group }) => group === current.group);
  // A line without a slot borrows that of the rejected line, a cited one or the latest one.
  const candidates = [...taken, ...taken.filter(({ isCause }) => isCause), steps[allowed], current];
  const { slot, group, membership } =
    candidates.findLast((step) => step?.slot !== undefined && step.group === current.group) ?? current;
  const lines = taken.filter((step) => step.ballot >= 0 && (step.slot === slot || step.slot === undefined));
  const { acceptors = [], quorum } = memberships[membership] ?? {};
  const ballotState = stateOf(lines, isVote(current) ? [...acceptors, current.process] : acceptors);
  const ballots = columnsOf(lines, current);
  const values = [...new Set(lines.map(({ value }) => value))].filter((value) => value !== '');
  const rejected = position > allowed ? current.action : undefined;
  const title = `${typeof slot === 'string' ? `Slot ${slot}` : 'Ballots'}${group === undefined ? '' : ` in group ${group}`}`;
  return (
    <Panel title={title} aside={`${rejected === undefined ? 'after' : 'at'} the selected line`}>
      <BallotDiagram
        {...{ ballotState, values, ballots, ballotTexts }}
        illegalVote={rejected === 'Accept' ? voteOf(current) : undefined}
        illegalProposal={rejected === 'Propose' ? current : undefined}
      />
      <BallotLegend />
      {slot !== undefined && <p class="small">A quorum is {quorum}.</p>}
    </Panel>
  );
}

/** The columns go first to the selected and cited ballots, then to the latest that concern this slot alone. */
function columnsOf(lines: readonly PaxosStep[], current: PaxosStep): readonly number[] {
  const own = lines.filter(({ slot }) => slot !== undefined);
  const preferred = [...lines, ...own, ...lines.filter(({ isCause }) => isCause), current].toReversed();
  const ballots = new Set(preferred.map(({ ballot }) => ballot).filter((ballot) => ballot >= 0));
  return [...ballots].slice(0, maxBallotColumns).toSorted((a, b) => a - b);
}

function stateOf(lines: readonly PaxosStep[], members: readonly string[]): BallotState {
  const promises = lines
    .filter(({ action }) => action.startsWith('Promise'))
    .toSorted((a, b) => a.ballot - b.ballot);
  const votes = new Map(lines.filter(isVote).map((step) => [step.text, voteOf(step)]));
  return {
    acceptors: [...new Set([...members, ...lines.filter(isVote).map(({ process }) => process)])],
    promised: new Map(promises.map(({ process, ballot }) => [process, ballot])),
    votes: [...votes.values()],
    started: new Set(lines.map(({ ballot }) => ballot)),
    proposed: valuesOf(lines.filter(({ action }) => action === 'Propose')),
    chosen: valuesOf(lines.filter(({ chooses }) => chooses)),
    promiseMessages: new Set(),
    safe: undefined,
  };
}
