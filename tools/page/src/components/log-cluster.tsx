import type { LogMove, LogWorld } from '@synod/simulator';
import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import {
  advanceTime,
  appendLogMoves,
  deliverAll,
  type LogScenario,
  type MemberLogs,
  simulateLog,
  toMemberLogs,
} from '../simulation/log.js';
import { obstacleOf } from '../simulation/paxos.js';
import { Panel } from './common.js';
import { MemberNetwork } from './member-network.js';

interface LogClusterProps {
  readonly scenario: LogScenario;
  readonly setScenario: (scenario: LogScenario) => void;
}

/** Display limits: the view shows the first in-flight messages, and the most recent log slots and steps. */
const [maxMessages, maxSlots, maxSteps] = [24, 12, 12];

/** Draws a replicated-log cluster: one row per member with its log and key-value store, then the in-flight messages. */
export function LogClusterDiagram({ scenario, setScenario }: LogClusterProps): JSX.Element {
  const world = useMemo(() => simulateLog(scenario), [scenario]);
  const [partitioned, setPartitioned] = useState<readonly string[]>([]);
  const togglePartition = (node: string): void =>
    setPartitioned(
      partitioned.includes(node) ? partitioned.filter((member) => member !== node) : [...partitioned, node],
    );
  const logs = toMemberLogs(world);
  const shownSlots = logs.slots.slice(-maxSlots);
  const applyMoves = (...moves: readonly LogMove[]): void => setScenario(appendLogMoves(scenario, ...moves));
  return (
    <div class="log-cluster">
      <LogToolbar
        {...{ scenario, setScenario, applyMoves, partitioned }}
        leader={logs.leader}
        isLeaderUp={logs.leader !== undefined && world.node(logs.leader).up}
        isNetworkEmpty={world.network.flights.every((packet) => obstacleOf(packet, world, partitioned))}
      />
      <MemberNetwork {...{ world, partitioned }} members={scenario.cluster.acceptors} leader={logs.leader} />
      <div class="scroll">
        <table class="slots">
          <thead>
            <tr>
              {['member', ...shownSlots, 'store'].map((name) => (
                <th scope="col" key={name}>
                  {name}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {scenario.cluster.acceptors.map((node) => (
              <MemberRow
                key={node}
                {...{ node, logs, shownSlots, applyMoves, togglePartition }}
                isPartitioned={partitioned.includes(node)}
                isUp={world.node(node).up}
              />
            ))}
          </tbody>
        </table>
      </div>
      <InFlightMessages {...{ world, applyMoves, partitioned }} />
      <LogSteps world={world} />
    </div>
  );
}

type ApplyMoves = (...moves: readonly LogMove[]) => void;

interface ToolbarProps extends LogClusterProps {
  readonly leader: string | undefined;
  readonly isLeaderUp: boolean;
  /** Whether no message can be delivered. */
  readonly isNetworkEmpty: boolean;
  readonly partitioned: readonly string[];
  readonly applyMoves: ApplyMoves;
}

function LogToolbar({
  scenario,
  setScenario,
  leader,
  isLeaderUp,
  isNetworkEmpty,
  partitioned,
  applyMoves,
}: ToolbarProps): JSX.Element {
  const [command, setCommand] = useState('x=1');
  // The simulator identifies a command by its text, so each can be proposed only once.
  const isProposed = scenario.moves.some(
    (move) => move.move === 'propose' && move.commands.includes(command),
  );
  const refusal = [
    leader === undefined && 'No leader yet',
    !isLeaderUp && `The leader ${leader} has crashed`,
    !/^[^=]+=/.test(command.trim()) && 'Type key=value',
    isProposed && 'Already submitted',
  ].find((text) => text !== false);
  return (
    <p class="toolbar">
      <input
        aria-label="Store command"
        value={command}
        onInput={({ currentTarget: { value } }) => setCommand(value)}
      />
      <button
        type="button"
        class="btn"
        disabled={refusal !== undefined}
        onClick={() =>
          leader !== undefined && applyMoves({ move: 'propose', node: leader, commands: [command] })
        }
      >
        {refusal ?? `Submit to ${leader}`}
      </button>
      <button type="button" class="btn" onClick={() => setScenario(advanceTime(scenario))}>
        Advance time
      </button>
      <button
        type="button"
        class="btn"
        disabled={isNetworkEmpty}
        onClick={() => setScenario(deliverAll(scenario, partitioned))}
      >
        Deliver all
      </button>
    </p>
  );
}

interface MemberProps {
  readonly node: string;
  readonly isUp: boolean;
  readonly isPartitioned: boolean;
  /** Partitions the member, or heals the partition. */
  readonly togglePartition: (node: string) => void;
  readonly logs: MemberLogs;
  readonly shownSlots: readonly number[];
  readonly applyMoves: ApplyMoves;
}

function MemberRow({
  node,
  isUp,
  isPartitioned,
  logs,
  shownSlots,
  applyMoves,
  togglePartition,
}: MemberProps): JSX.Element {
  const store = [...(logs.stores.get(node) ?? [])].map(([name, value]) => `${name}=${value}`);
  return (
    <tr class={isUp ? '' : 'down'}>
      <th scope="row">
        <span>{node}</span> {node === logs.leader && <small>leader</small>}{' '}
        <button
          type="button"
          class="link"
          onClick={() => applyMoves({ move: isUp ? 'crash' : 'restart', node })}
        >
          {isUp ? 'crash' : 'restart'}
        </button>{' '}
        <button type="button" class="link" aria-pressed={isPartitioned} onClick={() => togglePartition(node)}>
          {isPartitioned ? 'rejoin' : 'isolate'}
        </button>
      </th>
      {shownSlots.map((slot) => {
        const entry = logs.entries.get(node)?.get(slot);
        return (
          <td key={slot} class={entry?.isExecuted === true ? 'executed' : ''}>
            {entry?.command}{' '}
            {entry && <small>{entry.isExecuted ? 'executed' : `voted in ballot ${entry.ballot}`}</small>}
          </td>
        );
      })}
      <td>{store.join(' ')}</td>
    </tr>
  );
}

function InFlightMessages({
  world,
  applyMoves,
  partitioned,
}: {
  world: LogWorld;
  applyMoves: ApplyMoves;
  partitioned: readonly string[];
}): JSX.Element {
  const { network } = world;
  const hiddenCount = network.flights.length - maxMessages;
  return (
    <div class="message-list">
      <h3>{network.flights.length === 0 ? 'No messages in flight' : 'Messages in flight'}</h3>
      {network.flights.slice(0, maxMessages).map((packet, index) => {
        const messageId = network.nameOf(packet);
        const { from, to, type, bal, slot } = messageId;
        const text = `${type}${bal === undefined ? '' : `, ballot ${bal}`}${slot === undefined ? '' : `, slot ${slot}`}`;
        const description = `${text} from ${from} to ${to}`;
        const obstacle = obstacleOf(packet, world, partitioned);
        const drop = (): void => applyMoves({ move: 'lose', ...messageId });
        // Ignore the second click of a double click, because another message is under the pointer by then.
        return (
          <span
            class="token"
            key={index}
            onKeyDown={({ key }) => ['Delete', 'Backspace'].includes(key) && drop()}
          >
            <button
              type="button"
              disabled={obstacle !== undefined}
              title={obstacle}
              onClick={({ detail }) => detail < 2 && applyMoves({ move: 'deliver', ...messageId })}
            >
              <small>
                {from} to {to}
              </small>{' '}
              {text}
            </button>
            <button
              type="button"
              aria-label={`duplicate ${description}`}
              onClick={() => applyMoves({ move: 'duplicate', ...messageId })}
            >
              ×2
            </button>
            <button
              type="button"
              aria-label={`drop ${description}`}
              onClick={({ detail }) => detail < 2 && drop()}
            >
              ×
            </button>
          </span>
        );
      })}
      {hiddenCount > 0 && <small>and {hiddenCount} more</small>}
    </div>
  );
}

/** Lists the most recent trace events, as steps of ReplicatedLog.tla. */
function LogSteps({ world }: { world: LogWorld }): JSX.Element | null {
  const { events } = world.run();
  if (events.length === 0) return null;
  return (
    <Panel title="Latest specification steps" aside="ReplicatedLog">
      <ol class="steps" start={Math.max(1, events.length - maxSteps + 1)}>
        {events.slice(-maxSteps).map(({ process, seq, action, params }) => (
          <li key={`${process} ${seq}`}>
            <code>
              {process}: {action}(
              {Object.entries(params)
                .map(([name, value]) => `${name} = ${String(value)}`)
                .join(', ')}
              )
            </code>
          </li>
        ))}
      </ol>
    </Panel>
  );
}
