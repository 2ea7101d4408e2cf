import type { JSX } from 'preact';
import type { BallotBoard, BoardVote } from './ballot-board.js';

/** The colour of a value: values are told apart by it, and by their names. */
export function colourOf(value: string, values: readonly string[]): string {
  // The simpler algorithms have the values red and blue: where red is alone, it is not to be drawn in blue.
  if (value === 'red' && values.length === 1) return 'value-1';
  const place = values.indexOf(value);
  return `value-${(place < 0 ? values.length : place) % 3}`;
}

/** A value as a disc, or as a ring as long as it is only proposed. */
export function ValueMark(props: { value: string; values: readonly string[]; ring?: boolean }): JSX.Element {
  const { value, values, ring = false } = props;
  return <span class={`mark ${colourOf(value, values)}${ring ? ' ring' : ''}`}>{value}</span>;
}

interface BoardProps {
  readonly board: BallotBoard;
  /** The values of the whole run, so that each keeps its colour. */
  readonly values: readonly string[];
  /** The number of ballots that there are columns for. */
  readonly ballots: number;
  /** A vote that was not allowed. */
  readonly tried?: BoardVote | undefined;
}

/** An acceptor a row, a ballot a column. A promise closes all to its left. */
export function BoardPicture(props: BoardProps): JSX.Element {
  const { board, ballots } = props;
  return (
    <div class="board" style={`--columns: ${ballots}`} role="img" aria-label={textOf(board)}>
      <BallotHeads {...props} />
      {board.acceptors.map((acceptor) => (
        <div class="board-row" key={acceptor}>
          <span class="who">{acceptor}</span>
          <AcceptorTrack {...props} acceptor={acceptor} />
        </div>
      ))}
    </div>
  );
}

/** The numbers of the ballots, those that have begun in bold, with the values that they have proposed. */
export function BallotHeads({ board: { begun, proposed }, values, ballots }: BoardProps): JSX.Element {
  return (
    <div class="board-row heads">
      <span class="who">ballot</span>
      <span class="track">
        {Array.from({ length: ballots }, (_, ballot) => (
          <span key={ballot} class={begun.has(ballot) ? 'begun' : ''}>
            {ballot}
            {proposed.has(ballot) && <ValueMark value={proposed.get(ballot) ?? ''} values={values} ring />}
          </span>
        ))}
      </span>
    </div>
  );
}

/** The place of a ballot's column. */
const at = (ballot: number): string => `--at: ${ballot}`;

/** An acceptor's promise and its votes. */
export function AcceptorTrack(props: BoardProps & { readonly acceptor: string }): JSX.Element {
  const { board, acceptor, values, tried } = props;
  const { promised, votes, chosen } = board;
  const promise = promised.get(acceptor) ?? -1;
  return (
    <span class="track">
      {[...chosen].map(([ballot, value]) => (
        <span key={ballot} class={`won ${colourOf(value, values)}`} style={at(ballot)} />
      ))}
      <span class={promise < 0 ? 'closed none' : 'closed'} style={at(Math.max(promise, 0))} />
      {votes
        .filter((vote) => vote.acceptor === acceptor)
        .map(({ ballot, value }) => (
          <span class="place" style={at(ballot)} key={`${ballot} ${value}`}>
            <ValueMark value={value} values={values} />
          </span>
        ))}
      {tried?.acceptor === acceptor && (
        <span class="place tried" style={at(tried.ballot)}>
          <span class="mark">{tried.value}</span>×
        </span>
      )}
    </span>
  );
}

/** The signs of the board. */
export function BoardLegend(): JSX.Element {
  return (
    <p class="legend">
      <span>
        <i class="bar" /> promised: closed to the left
      </span>
      <span>
        <i class="mark ring" /> proposed
      </span>
      <span>
        <i class="mark" /> voted for
      </span>
      <span>
        <i class="shade" /> shaded: chosen
      </span>
    </p>
  );
}

/** The same for who does not see it. */
function textOf({ acceptors, promised, votes, chosen }: BallotBoard): string {
  const rows = acceptors.map((acceptor) => {
    const promise = promised.get(acceptor) ?? -1;
    const own = votes.filter((vote) => vote.acceptor === acceptor);
    const said = own.map(({ ballot, value }) => `voted for ${value} in ballot ${ballot}`);
    return `${acceptor} has ${[promise < 0 ? 'promised nothing' : `promised ballot ${promise}`, ...said].join(', ')}`;
  });
  return [
    ...rows,
    chosen.size === 0 ? 'nothing is chosen' : `${[...new Set(chosen.values())].join(' and ')} is chosen`,
  ].join('; ');
}
