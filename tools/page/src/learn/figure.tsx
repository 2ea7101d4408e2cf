import type { JSX } from 'preact';
import { BallotDiagram, BallotLegend } from '../components/ballot-diagram.js';
import { Player } from '../components/player.js';
import { RunList } from '../components/run-list.js';
import { StateTables } from '../components/state-tables.js';
import { diagramExtent, toBallotState } from '../state/ballot-state.js';
import type { Figure } from './types.js';

/** The height of a row with its note. */
export const figureRowHeight: number = 48;

interface PictureProps {
  readonly figure: Figure;
  readonly index: number;
  readonly goTo: (index: number) => void;
}

/** A figure at one of its states. The files in docs/learn/pictures show the last. */
export function Picture({ figure: { hasList, rows, states }, index, goTo }: PictureProps): JSX.Element {
  const { state = {}, marks } = states[index] ?? {};
  const ballotState = toBallotState(state, marks);
  const { ballots } = diagramExtent(states.map((each) => each.state));
  const values = ballotState === undefined ? ['blue', 'red'] : ['v1', 'v2'];
  return (
    <>
      {hasList && (
        <RunList
          {...{ rows, values }}
          itemHeight={figureRowHeight}
          position={index + 1}
          goTo={(position) => goTo(position - 1)}
        />
      )}
      {ballotState !== undefined && (
        <>
          <BallotDiagram {...{ ballotState, values, ballots }} />
          <BallotLegend />
        </>
      )}
    </>
  );
}

/** A figure whose run the reader can play and step through. */
export function LiveFigure({ figure, index: selected, goTo }: PictureProps): JSX.Element {
  const { hasList, rows, states } = figure;
  const lastPosition = states.length - 1;
  const index = Math.min(selected, lastPosition);
  const { state = {} } = states[index] ?? {};
  return (
    <>
      <Player {...{ lastPosition, goTo }} position={index} label={`state ${index + 1} of ${states.length}`} />
      {!hasList && <p class="muted small">Last step: {rows[index]?.description}</p>}
      <Picture {...{ figure, index, goTo }} />
      {toBallotState(state) === undefined && <StateTables state={state} before={states[index - 1]?.state} />}
    </>
  );
}
