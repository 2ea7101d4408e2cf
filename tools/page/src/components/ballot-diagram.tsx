import type { JSX } from 'preact';
import { maxBallotColumns as maxColumns } from '../limits.js';
import type { BallotState, Vote } from '../state/ballot-state.js';

/** The CSS class that gives a value its colour. */
export function colourClass(value: string, values: readonly string[]): string {
  // The example algorithms in specs/study use the values red and blue. If red is the only value, do not draw it in blue.
  if (value === 'red' && values.length === 1) return 'value-1';
  const index = values.indexOf(value);
  return `value-${(index < 0 ? values.length : index) % 3}`;
}

/** Draws a value as a disc, or as a ring if it is only proposed. */
export function ValueMark(props: { value: string; values: readonly string[]; ring?: boolean }): JSX.Element {
  const { value, values, ring = false } = props;
  return (
    <span class={`mark ${colourClass(value, values)}${ring ? ' ring' : ''}`} title={value}>
      {value}
    </span>
  );
}

interface DiagramProps {
  /** The promises and votes to draw. */
  readonly ballotState: BallotState;
  /** All values of the run, so that each keeps its colour. */
  readonly values: readonly string[];
  /** The number of ballot columns, or the ballots to draw. */
  readonly ballots: number | readonly number[];
  /** The ballots as logged, if the numbers are only their ranks. */
  readonly ballotTexts?: readonly string[];
  readonly illegalProposal?: Omit<Vote, 'acceptor'> | undefined;
  /** A vote that the specification does not allow. */
  readonly illegalVote?: Vote | undefined;
}

const ascending = (numbers: Iterable<number>): number[] => [...new Set(numbers)].toSorted((a, b) => a - b);

/** The ballots to draw: all of them if they fit, and otherwise the highest ones in use. */
function ballotColumns({ ballotState, ballots, illegalVote }: DiagramProps): readonly number[] {
  if (typeof ballots !== 'number') return ballots;
  if (ballots <= maxColumns && (illegalVote?.ballot ?? 0) < ballots)
    return Array.from({ length: ballots }, (_, ballot) => ballot);
  const usedBallots = ascending([...ballotState.started, ...ballotState.promised.values()]).filter(
    (ballot) => ballot >= 0,
  );
  return ascending(
    illegalVote ? [illegalVote.ballot, ...usedBallots.slice(1 - maxColumns)] : usedBallots.slice(-maxColumns),
  );
}

type TrackProps = DiagramProps & { readonly columns: readonly number[] };

/** Draws a grid with one row per acceptor and one column per ballot. A promise excludes the lower ballots, which are to its left. */
export function BallotDiagram(props: DiagramProps): JSX.Element {
  const { ballotState, ballotTexts } = props;
  const columns = ballotColumns(props);
  const omitted = [...ballotState.started].filter((ballot) => !columns.includes(ballot)).length;
  return (
    <>
      <div
        class={ballotTexts ? 'ballot-diagram stacked' : 'ballot-diagram'}
        style={`--columns: ${Math.max(columns.length, 1)}; --label: ${Math.max(0, ...ballotState.acceptors.map(({ length }) => length))}`}
        role="img"
        aria-label={describeDiagram(ballotState, omitted > 0, ballotTexts)}
      >
        <BallotHeader {...props} columns={columns} />
        {ballotState.acceptors.map((acceptor) => (
          <div class="ballot-row" key={acceptor}>
            <span class="row-label" title={acceptor}>
              {acceptor}
            </span>
            <AcceptorTrack {...props} {...{ acceptor, columns }} />
          </div>
        ))}
        {ballotState.safe !== undefined && <SafeValues {...props} columns={columns} />}
      </div>
      {omitted > 0 && (
        <p class="muted small">
          {ballotTexts ? 'Other' : 'Lower'} ballots not shown: {omitted}.
        </p>
      )}
    </>
  );
}

/** The values that satisfy the module's `SafeAt` in each ballot. */
function SafeValues({ ballotState: { safe = [] }, columns }: TrackProps): JSX.Element {
  return (
    <div class="ballot-row header-row">
      <span class="row-label">safe</span>
      <span class="track">
        {columns.map((column) => (
          <span key={column}>
            {safe.flatMap(([ballot, value]) => (ballot === column ? [value] : [])).join(', ')}
          </span>
        ))}
      </span>
    </div>
  );
}

/** The header row: ballot numbers, in bold once started, with their proposed values. */
function BallotHeader(props: TrackProps): JSX.Element {
  const { ballotState, values, columns, ballotTexts, illegalProposal } = props;
  const { started, proposed } = ballotState;
  return (
    <div class="ballot-row header-row">
      <span class="row-label">ballot</span>
      <span class="track">
        {columns.map((ballot) => (
          <span key={ballot} class={started.has(ballot) ? 'started' : ''}>
            {ballotTexts?.[ballot] ?? ballot}
            {proposed.has(ballot) && <ValueMark value={proposed.get(ballot) ?? ''} values={values} ring />}
            {illegalProposal?.ballot === ballot && (
              <span class="mark illegal">× {illegalProposal.value}</span>
            )}
          </span>
        ))}
      </span>
    </div>
  );
}

/** An acceptor's promise and its votes. */
function AcceptorTrack(props: TrackProps & { readonly acceptor: string }): JSX.Element {
  const { ballotState, acceptor, values, illegalVote, columns } = props;
  const { promised, votes, chosen } = ballotState;
  const promise = promised.get(acceptor) ?? -1;
  const columnStyle = (ballot: number): string =>
    `--column: ${columns.filter((other) => other < ballot).length}`;
  return (
    <span class="track">
      {[...(chosen ?? [])]
        .filter(([ballot]) => columns.includes(ballot))
        .map(([ballot, value]) => (
          <span key={ballot} class={`chosen ${colourClass(value, values)}`} style={columnStyle(ballot)} />
        ))}
      <span class={promise < 0 ? 'promised none' : 'promised'} style={columnStyle(promise)} />
      {votes
        .filter((vote) => vote.acceptor === acceptor && columns.includes(vote.ballot))
        .map(({ ballot, value }) => (
          <span class="cell" style={columnStyle(ballot)} key={`${ballot} ${value}`}>
            <ValueMark value={value} values={values} />
          </span>
        ))}
      {illegalVote?.acceptor === acceptor && (
        <span class="cell illegal" style={columnStyle(illegalVote.ballot)}>
          <span class="mark">{illegalVote.value}</span>×
        </span>
      )}
    </span>
  );
}

export function BallotLegend({ hasChosen = true }: { hasChosen?: boolean }): JSX.Element {
  return (
    <p class="legend">
      <span>
        <i class="bar" /> promise
      </span>
      <span>
        <i class="hatch" /> excluded by a promise
      </span>
      <span>
        <i class="mark ring" /> proposal
      </span>
      <span>
        <i class="mark" /> vote
      </span>
      {hasChosen && (
        <span>
          <i class="shade" /> chosen
        </span>
      )}
    </p>
  );
}

/** Describes the diagram for screen readers. */
function describeDiagram(
  { acceptors, promised, votes, chosen, safe = [] }: BallotState,
  isPartial: boolean,
  texts: readonly string[] = [],
): string {
  const rows = acceptors.map((acceptor) => {
    const promise = promised.get(acceptor) ?? -1;
    const acceptorVotes = votes.filter((vote) => vote.acceptor === acceptor);
    const voteTexts = acceptorVotes.map(
      ({ ballot, value }) => `voted for ${value} in ballot ${texts[ballot] ?? ballot}`,
    );
    return `${acceptor} has ${[promise < 0 ? 'made no promise' : `promised ballot ${texts[promise] ?? promise}`, ...voteTexts].join(', ')}`;
  });
  const chosenValues = [...new Set(chosen?.values())].join(' and ') || 'no value';
  return [
    ...rows,
    ...safe.map(([ballot, value]) => `${value} is safe at ballot ${ballot}`),
    ...(chosen === undefined ? [] : [`${chosenValues} is chosen${isPartial ? ' in the ballots shown' : ''}`]),
  ].join('; ');
}
