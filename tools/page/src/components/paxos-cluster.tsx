import type { Cluster, NodeId, Phase } from '@synod/roles';
import type { Move } from '@synod/simulator';
import { Fragment, type JSX } from 'preact';
import { useState } from 'preact/hooks';
import {
  messageSelector,
  messageText,
  obstacleOf,
  type Packet,
  type Simulation,
} from '../simulation/paxos.js';
import { type BallotState, clusterBallotState } from '../state/ballot-state.js';
import { BallotDiagram, BallotLegend, colourClass, ValueMark } from './ballot-diagram.js';

/** What the diagram reads of a cluster. Both the simulator's and the course's have it. */
interface ShownWorld {
  readonly cluster: Cluster;
  readonly messages: readonly Packet[];
  node(name: NodeId): {
    readonly up: boolean;
    readonly state: {
      readonly acceptor?: { readonly maxBal: number } | undefined;
      readonly proposer?:
        | {
            readonly value?: string | undefined;
            readonly ballot: number;
            readonly phase: Pick<Phase, 'type'>;
          }
        | undefined;
      readonly learner?: { readonly chosen?: { readonly val: string } | undefined } | undefined;
    };
    timer(of: 'proposer'): unknown;
  };
}

export type ShownSimulation = Omit<Simulation, 'world'> & { readonly world: ShownWorld };

interface DiagramProps {
  readonly cluster: Cluster;
  readonly simulation: ShownSimulation;
  readonly applyMove: (move: Move) => void;
  /** Hides the controls, which would distract from a lesson. Messages can still be delivered. */
  readonly isLesson?: boolean;
}

/** The data that all parts of the diagram share. */
interface DiagramContext {
  readonly world: ShownWorld;
  readonly values: readonly string[];
  /** Partitioned nodes. Messages to and from them cannot be delivered. */
  readonly partitioned: ReadonlySet<NodeId>;
  readonly applyMove: (move: Move) => void;
}

/** Draws a running cluster: a proposer on each side, the acceptors between them, and clickable in-flight messages. */
export function PaxosClusterDiagram({
  cluster,
  simulation,
  applyMove,
  isLesson = false,
}: DiagramProps): JSX.Element {
  const { world, values, ballots } = simulation;
  const [selected, setSelected] = useState<Sides>([undefined, undefined]);
  const [partitioned, setPartitioned] = useState<ReadonlySet<NodeId>>(new Set());
  const sides = shownProposers(cluster, world, selected);
  const ballotState = currentBallotState(simulation);
  const chosen = [...new Set(ballotState?.chosen?.values())];
  const context: DiagramContext = { world, values, partitioned, applyMove };
  const otherMessages = world.messages.filter(
    (packet) => !cluster.acceptors.some((node) => sides.some((side) => isBetween(packet, side, node))),
  );
  return (
    <div class={isLesson ? 'paxos-cluster lesson' : 'paxos-cluster'}>
      {chosen.length > 1 && (
        <p class="error">Agreement is violated: {chosen.join(' and ')} are both chosen.</p>
      )}
      <div class="proposers">
        {sides.map(
          (node, side) =>
            node !== undefined && (
              <div key={side}>
                <ProposerPanel node={node} context={context} />
                {cluster.proposers.length > 2 && (
                  <select
                    aria-label="Proposer to show"
                    value={node}
                    onChange={({ currentTarget: { value } }) =>
                      setSelected(side === 0 ? [value, sides[1]] : [sides[0], value])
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
      <Network
        {...{ cluster, sides, context }}
        togglePartition={(acceptor) => setPartitioned(toggled(partitioned, acceptor))}
      />
      {ballotState !== undefined && <BallotDiagram {...{ ballotState, ballots, values }} />}
      <BallotLegend />
      {otherMessages.length > 0 && (
        <div class="message-list">
          <h3>Other messages in flight</h3>
          {otherMessages.map((packet, index) => (
            <span key={index}>
              <small>
                {nameText(packet.from)} to {nameText(packet.to)}
              </small>
              <InFlightMessage packet={packet} context={context} pointsLeft={false} />
            </span>
          ))}
        </div>
      )}
    </div>
  );
}

/** In the scripted scenarios, node `l` is a dedicated learner. */
const nameText = (node: NodeId): string => (node === 'l' ? 'the learner' : node);

/** The left and the right proposer. */
type Sides = readonly [NodeId | undefined, NodeId | undefined];

function isBetween({ from, to }: Packet, side: NodeId | undefined, acceptor: NodeId): boolean {
  return (from === side && to === acceptor) || (from === acceptor && to === side);
}

/** The current promises and votes. If a running acceptor has lost a promise, its lower in-memory ballot is shown. */
function currentBallotState({ world, rows, start }: ShownSimulation): BallotState | undefined {
  const ballotState = clusterBallotState(rows.at(-1)?.state ?? start);
  if (ballotState === undefined) return undefined;
  const promised = new Map(ballotState.promised);
  for (const acceptor of world.cluster.acceptors) {
    const { up, state } = world.node(acceptor);
    if (up && state.acceptor !== undefined)
      promised.set(acceptor, Math.min(state.acceptor.maxBal, promised.get(acceptor) ?? -1));
  }
  return { ...ballotState, promised };
}

interface NetworkProps {
  readonly cluster: Cluster;
  readonly sides: Sides;
  readonly context: DiagramContext;
  /** Partitions an acceptor, or heals the partition. */
  readonly togglePartition: (acceptor: NodeId) => void;
}

/** Draws the nodes and their links. Each in-flight message is drawn on its link. */
function Network({ cluster: { acceptors }, sides, context, togglePartition }: NetworkProps): JSX.Element {
  const { world, partitioned } = context;
  return (
    <div class={sides[1] === undefined ? 'network single' : 'network'} style={`--rows: ${acceptors.length}`}>
      {sides.map(
        (proposer, side) =>
          proposer !== undefined && (
            <Fragment key={side}>
              <span class={`node proposer side-${side} ${world.node(proposer).up ? '' : 'down'}`}>
                {proposer}
              </span>
              <svg
                class={`side-${side}`}
                viewBox={`0 0 100 ${acceptors.length}`}
                preserveAspectRatio="none"
                aria-hidden="true"
              >
                {acceptors.map((acceptor, row) => (
                  <path
                    key={acceptor}
                    class={partitioned.has(acceptor) ? 'partitioned' : ''}
                    d={`M0 ${acceptors.length / 2}C14 ${acceptors.length / 2} 8 ${row + 0.5} 24 ${row + 0.5}H100`}
                  />
                ))}
              </svg>
            </Fragment>
          ),
      )}
      {acceptors.map((acceptor, row) => (
        <AcceptorRow key={acceptor} {...{ acceptor, row, sides, context, togglePartition }} />
      ))}
    </div>
  );
}

function AcceptorRow({
  acceptor,
  row,
  sides,
  context,
  togglePartition,
}: Omit<NetworkProps, 'cluster'> & { acceptor: NodeId; row: number }): JSX.Element {
  const { world, partitioned, applyMove } = context;
  const { up } = world.node(acceptor);
  const style = `grid-row: ${row + 1}`;
  const messages = (side: 0 | 1): JSX.Element => {
    const packets = world.messages.filter((packet) => isBetween(packet, sides[side], acceptor));
    const texts = packets.map(({ message }) => messageText(message));
    return (
      <span class={`channel side-${side}`} style={style}>
        {packets.map((packet, index) => (
          <InFlightMessage
            // A key that survives the delivery of other messages, so that only a new message is animated.
            key={`${texts[index]} ${texts.slice(0, index).filter((text) => text === texts[index]).length}`}
            {...{ packet, context }}
            pointsLeft={(packet.to === acceptor) === (side === 1)}
          />
        ))}
      </span>
    );
  };
  return (
    <>
      {messages(0)}
      <span class={up ? 'node acceptor' : 'node acceptor down'} style={style}>
        <b>{acceptor}</b>
        <button
          type="button"
          class="link"
          onClick={() => applyMove({ move: up ? 'crash' : 'restart', node: acceptor })}
        >
          {up ? 'crash' : 'restart'}
        </button>
        <button
          type="button"
          class="link"
          aria-pressed={partitioned.has(acceptor)}
          onClick={() => togglePartition(acceptor)}
        >
          {partitioned.has(acceptor) ? 'rejoin' : 'isolate'}
        </button>
      </span>
      {sides[1] !== undefined && messages(1)}
    </>
  );
}

/** The two proposers to show: those that the user picked, or else those with the highest ballots. */
function shownProposers({ proposers }: Cluster, world: ShownWorld, selected: Sides): Sides {
  const ballotOf = (node: NodeId): number => world.node(node).state.proposer?.ballot ?? -1;
  const latest = new Set(
    proposers.toSorted((proposer, other) => ballotOf(other) - ballotOf(proposer)).slice(0, 2),
  );
  const shown = proposers.filter((proposer) => latest.has(proposer));
  return [selected[0] ?? shown[0], selected[1] ?? shown[1]];
}

function phaseText(phase: Pick<Phase, 'type'> | undefined, ballot: number): string {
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
function ProposerPanel({ node, context }: { node: NodeId; context: DiagramContext }): JSX.Element {
  const { world, values, applyMove } = context;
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
      <p class="muted small">{phaseText(phase, ballot)}</p>
      <p class="toolbar">
        {up && value === undefined && (
          <button
            type="button"
            class="btn"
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
            class="btn"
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

interface MessageProps {
  readonly packet: Packet;
  readonly context: DiagramContext;
  readonly pointsLeft: boolean;
}

/** An in-flight message. A click delivers it. */
function InFlightMessage({
  packet,
  context: { world, values, applyMove, partitioned },
  pointsLeft,
}: MessageProps): JSX.Element {
  const { message, from, to } = packet;
  const text = messageText(message);
  const value = 'val' in message ? message.val : message.type === '1b' ? message.mval : undefined;
  const selector = messageSelector(packet);
  const obstacle = obstacleOf(packet, world, partitioned);
  const drop = (): void => applyMove({ move: 'lose', ...selector });
  return (
    <span
      class={`token ${pointsLeft ? 'leftward' : ''} ${value === undefined ? '' : `has-value ${colourClass(value, values)}`}`}
      onKeyDown={({ key: pressed }) => {
        if (pressed === 'Delete' || pressed === 'Backspace') drop();
      }}
    >
      <button
        type="button"
        disabled={obstacle !== undefined}
        title={obstacle}
        aria-label={`deliver "${text}" from ${from} to ${to}`}
        // Ignore the second click of a double click, because another message may be under the pointer by then.
        onClick={({ detail }) => detail < 2 && applyMove({ move: 'deliver', ...selector })}
      >
        {pointsLeft ? `← ${text}` : `${text} →`}
      </button>
      <button
        type="button"
        aria-label={`×2: duplicate "${text}" from ${from} to ${to}`}
        onClick={() => applyMove({ move: 'duplicate', ...selector })}
      >
        ×2
      </button>
      <button
        type="button"
        aria-label={`drop "${text}" from ${from} to ${to}`}
        onClick={({ detail }) => detail < 2 && drop()}
      >
        ×
      </button>
    </span>
  );
}

/** Puts the proposers on both sides of the acceptors, as in the diagram. */
export function laneOrder({ proposers: allProposers, acceptors }: Cluster): readonly string[] {
  const half = Math.ceil(allProposers.length / 2);
  return [...new Set([...allProposers.slice(0, half), ...acceptors, ...allProposers.slice(half)])];
}
