import type { Cluster, NodeId, Phase } from '@synod/roles';
import type { InFlight, Move, World } from '@synod/simulator';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { messageSelector, messageText, type Simulation } from '../simulation/paxos.js';
import { type BallotBoard, toBallotBoard } from '../state/ballot-board.js';
import { AcceptorTrack, BallotHeader, BoardLegend, colourClass, ValueMark } from './board.js';

interface StageProps {
  readonly cluster: Cluster;
  readonly simulation: Simulation;
  readonly applyMove: (move: Move) => void;
}

/** The data that all parts of the diagram share. */
interface Stage {
  readonly world: World;
  readonly values: readonly string[];
  /** Partitioned nodes. Messages to and from them cannot be delivered. */
  readonly partitioned: ReadonlySet<NodeId>;
  readonly applyMove: (move: Move) => void;
}

/** Draws a running cluster: a proposer on each side, the acceptors between them, and clickable in-flight messages. */
export function ClusterStage({ cluster, simulation, applyMove }: StageProps): JSX.Element {
  const { world, values, ballots, rows, start } = simulation;
  const [picked, pick] = useState<Sides>([undefined, undefined]);
  const [partitioned, setPartitioned] = useState<ReadonlySet<NodeId>>(new Set());
  const sides = shownProposers(cluster, world, picked);
  const board = toBallotBoard(rows.at(-1)?.state ?? start);
  const stage: Stage = { world, values, partitioned, applyMove };
  const otherMessages = world.messages.filter(
    (packet) => !cluster.acceptors.some((node) => sides.some((side) => isBetween(packet, side, node))),
  );
  return (
    <div class="stage">
      <div class="proposers">
        {sides.map(
          (node, side) =>
            node !== undefined && (
              <div key={side}>
                <ProposerPanel node={node} stage={stage} />
                {cluster.proposers.length > 2 && (
                  <select
                    aria-label="Proposer to show"
                    value={node}
                    onChange={({ currentTarget: { value } }) =>
                      pick(side === 0 ? [value, sides[1]] : [sides[0], value])
                    }
                  >
                    {cluster.proposers.map((proposer) => (
                      <option key={proposer}>{proposer}</option>
                    ))}
                  </select>
                )}
              </div>
            ),
        )}
      </div>
      {board !== undefined && (
        <div class="board" style={`--columns: ${ballots}`}>
          <BallotHeader {...{ board, ballots, values }} />
          {cluster.acceptors.map((acceptor) => (
            <AcceptorRow
              key={acceptor}
              {...{ acceptor, sides, stage, board, ballots }}
              toggle={() => setPartitioned(toggled(partitioned, acceptor))}
            />
          ))}
        </div>
      )}
      <BoardLegend />
      {otherMessages.length > 0 && (
        <div class="elsewhere">
          <h3>Other messages in flight</h3>
          {otherMessages.map((packet, index) => (
            <span key={index}>
              <small>
                {nameText(packet.from)} to {nameText(packet.to)}
              </small>
              <MessageToken packet={packet} stage={stage} pointsLeft={false} />
            </span>
          ))}
        </div>
      )}
    </div>
  );
}

/** In the stories, node `l` is a dedicated learner. */
const nameText = (node: NodeId): string => (node === 'l' ? 'the learner' : node);

/** The left and the right proposer. */
type Sides = readonly [NodeId | undefined, NodeId | undefined];

function isBetween({ from, to }: InFlight, side: NodeId | undefined, acceptor: NodeId): boolean {
  return (from === side && to === acceptor) || (from === acceptor && to === side);
}

interface AcceptorProps {
  readonly acceptor: NodeId;
  readonly sides: Sides;
  readonly stage: Stage;
  readonly board: BallotBoard;
  readonly ballots: number;
  /** Partitions the acceptor, or heals the partition. */
  readonly toggle: () => void;
}

function AcceptorRow({ acceptor, sides, stage, board, ballots, toggle }: AcceptorProps): JSX.Element {
  const { world, values, partitioned, applyMove } = stage;
  const { up } = world.node(acceptor);
  const [left, right] = sides.map((side) =>
    world.messages.filter((packet) => isBetween(packet, side, acceptor)),
  );
  const messages = (packets: readonly InFlight[] = [], isRight: boolean): JSX.Element => (
    <span class={isRight ? 'air right' : 'air'}>
      {packets.map((packet, index) => (
        <MessageToken
          key={`${messageText(packet.message)} ${index}`}
          {...{ packet: packet, stage }}
          pointsLeft={(packet.to === acceptor) === isRight}
        />
      ))}
    </span>
  );
  return (
    <div class={up ? 'board-row' : 'board-row down'}>
      {messages(left, false)}
      <span class="who">
        <span>{acceptor}</span>
        <button
          type="button"
          class="link"
          onClick={() => applyMove({ move: up ? 'crash' : 'restart', node: acceptor })}
        >
          {up ? 'crash' : 'restart'}
        </button>
        <button type="button" class="link" aria-pressed={partitioned.has(acceptor)} onClick={toggle}>
          {partitioned.has(acceptor) ? 'rejoin' : 'isolate'}
        </button>
      </span>
      <AcceptorTrack {...{ board, acceptor, ballots, values }} />
      {messages(right, true)}
    </div>
  );
}

/** The two proposers to show: those that the user picked, or else those with the highest ballots. */
function shownProposers({ proposers }: Cluster, world: World, picked: Sides): Sides {
  const ballotOf = (node: NodeId): number => world.node(node).state.proposer?.ballot ?? -1;
  const latest = new Set(
    proposers.toSorted((proposer, other) => ballotOf(other) - ballotOf(proposer)).slice(0, 2),
  );
  const shown = proposers.filter((proposer) => latest.has(proposer));
  return [picked[0] ?? shown[0], picked[1] ?? shown[1]];
}

function phaseText(phase: Phase | undefined, ballot: number): string {
  switch (phase?.type) {
    case 'preparing':
      return `collecting promises for ballot ${ballot}`;
    case 'proposing':
      return `collecting votes for ballot ${ballot}`;
    case 'waiting':
      return `backing off after ballot ${ballot}`;
    case 'decided':
      return 'learned the chosen value';
    default:
      return ballot < 0 ? 'no ballot started' : `last ballot: ${ballot}`;
  }
}

/** Shows a proposer's state and its controls. */
function ProposerPanel({ node, stage }: { node: NodeId; stage: Stage }): JSX.Element {
  const { world, values, applyMove } = stage;
  const view = world.node(node);
  const { up } = view;
  const { proposer, learner } = view.state;
  const { value, phase, ballot = -1 } = proposer ?? {};
  const learned = learner?.chosen?.val;
  const defaultValue = node === 'p1' ? 'B' : 'A';
  return (
    <>
      <h3 class={up ? '' : 'down'}>
        {node}
        {value !== undefined && (
          <>
            <small>value</small> <ValueMark value={value} values={values} ring />
          </>
        )}
        {learned !== undefined && (
          <>
            <small>learned</small> <ValueMark value={learned} values={values} />
          </>
        )}
      </h3>
      <p class="quiet small">{phaseText(phase, ballot)}</p>
      <p class="tools">
        {up && value === undefined && (
          <button
            type="button"
            class="do"
            disabled={learned !== undefined}
            title={
              learned === undefined
                ? undefined
                : 'This node has already learned the chosen value. Propose before the acceptors vote.'
            }
            onClick={() => applyMove({ move: 'propose', node, value: defaultValue })}
          >
            Propose {defaultValue}
          </button>
        )}
        {up && learned === undefined && view.timer('proposer') !== undefined && (
          <button
            type="button"
            class="do"
            onClick={() => applyMove({ move: 'timeout', node, of: 'proposer' })}
          >
            Time out and retry
          </button>
        )}
        <button
          type="button"
          class="link"
          onClick={() => applyMove({ move: up ? 'crash' : 'restart', node })}
        >
          {up ? 'crash' : 'restart'}
        </button>
      </p>
    </>
  );
}

function toggled(nodes: ReadonlySet<NodeId>, node: NodeId): ReadonlySet<NodeId> {
  const next = new Set(nodes);
  if (!next.delete(node)) next.add(node);
  return next;
}

interface TokenProps {
  readonly packet: InFlight;
  readonly stage: Stage;
  readonly pointsLeft: boolean;
}

/** An in-flight message. A click delivers it. */
function MessageToken({
  packet,
  stage: { values, applyMove, partitioned },
  pointsLeft,
}: TokenProps): JSX.Element {
  const { message, from, to } = packet;
  const text = messageText(message);
  const value = 'val' in message ? message.val : message.type === '1b' ? message.mval : undefined;
  const name = messageSelector(packet);
  const lose = (): void => applyMove({ move: 'lose', ...name });
  return (
    <span
      class={`token ${value === undefined ? '' : `valued ${colourClass(value, values)}`}`}
      onKeyDown={({ key: pressed }) => {
        if (pressed === 'Delete' || pressed === 'Backspace') lose();
      }}
    >
      <button
        type="button"
        disabled={partitioned.has(from) || partitioned.has(to)}
        aria-label={`deliver "${text}" from ${from} to ${to}`}
        // Ignore the second click of a double click, because another message may be under the pointer by then.
        onClick={({ detail }) => detail < 2 && applyMove({ move: 'deliver', ...name })}
      >
        {pointsLeft ? `← ${text}` : `${text} →`}
      </button>
      <button
        type="button"
        aria-label={`duplicate "${text}" from ${from} to ${to}`}
        onClick={() => applyMove({ move: 'duplicate', ...name })}
      >
        ×2
      </button>
      <button
        type="button"
        aria-label={`drop "${text}" from ${from} to ${to}`}
        onClick={({ detail }) => detail < 2 && lose()}
      >
        ×
      </button>
    </span>
  );
}
