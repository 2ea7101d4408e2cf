import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { BoardLegend, BoardPicture } from '../components/board.js';
import { ConditionLine, Stepper } from '../components/common.js';
import { explainDivergence, falseConjuncts, stateAfter, traceRows } from '../describe/trace.js';
import { boardExtent, toBallotBoard } from '../state/ballot-board.js';
import type { JudgedLog } from '../types.js';

const entryPoints = [
  ['logs', 'My CI job is red', 'Look at a log that fails'],
  ['stories', 'I have never seen TLA+', 'Follow a story, and leave it anywhere'],
  ['cluster', 'I want to break something', 'Play a cluster: deliver, lose, crash'],
  ['specification', 'I read specifications', 'Take Paxos step by step'],
  ['code', 'I read code', 'See an action beside its TypeScript'],
] as const;

/** The start screen: steps through one example bug, and links to the other views. */
export function StartView({ judged }: { judged: JudgedLog }): JSX.Element {
  const { report, allowed } = judged;
  const conditions = falseConjuncts(report);
  const { divergence } = report;
  const [at, setAt] = useState(allowed + 1);
  const { explanation, rows, values, ballots } = useMemo(() => {
    const last = stateAfter(judged, allowed) ?? {};
    const explained = divergence && explainDivergence(divergence, toBallotBoard(last));
    return { explanation: explained, rows: traceRows(judged, explained), ...boardExtent([last]) };
  }, [judged]);
  const isAtDivergence = at > allowed;
  const state = stateAfter(judged, Math.min(at, allowed));
  const board = state && toBallotBoard(state);
  const [condition] = conditions;
  return (
    <div class="start">
      <div>
        <h1>See the specification, the code and the run.</h1>
        <p class="lead">
          Several machines are to agree on one value, though some fail and messages get lost. Paxos does it,
          and this page shows how: what may happen, what may not and why, and which line of code takes care of
          it.
        </p>
        <nav aria-label="Where to begin">
          {entryPoints.map(([view, who, what]) => (
            <a key={view} href={`#${view}`}>
              <span>{who}</span>
              <b>{what}</b>
            </a>
          ))}
        </nav>
      </div>
      <figure>
        <figcaption>
          <p class={isAtDivergence ? 'wrong' : ''}>
            {isAtDivergence
              ? explanation?.text
              : at === 0
                ? 'Three machines vote in numbered rounds, the ballots.'
                : `${rows[at - 1]?.description}.`}
          </p>
          <Stepper at={at} of={allowed + 1} go={setAt} />
        </figcaption>
        {board !== undefined && (
          <BoardPicture
            board={board}
            values={values}
            ballots={ballots}
            illegalVote={isAtDivergence ? explanation?.illegalVote : undefined}
          />
        )}
        <BoardLegend />
        {condition !== undefined && (
          <div class={isAtDivergence ? '' : 'unseen'}>
            <ConditionLine condition={condition} />
          </div>
        )}
      </figure>
      <p class="quiet small">
        This page is one file. It works offline, and what you open in it stays on your machine.
      </p>
    </div>
  );
}
