import type { LogMove, LogWorld } from '@synod/simulator';
import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import {
  type LogBoard,
  type LogPlace,
  logBoardOf,
  playLog,
  withAllDelivered,
  withLogSyncs,
  withTime,
} from './log-play.js';
import { Part } from './page-parts.js';

interface LogStageProps {
  readonly place: LogPlace;
  readonly go: (place: LogPlace) => void;
}

/** So many messages are shown, the first of them, and so many slots and steps, the last of them. */
const [mostShown, mostSlots, mostSteps] = [24, 12, 12];

/** A cluster that keeps a log: members as rows, slots as columns, the store that each has, and the messages on their way. */
export function LogStage({ place, go }: LogStageProps): JSX.Element {
  const world = useMemo(() => playLog(place), [place]);
  const [cut, setCut] = useState<readonly string[]>([]);
  const toggle = (node: string): void =>
    setCut(cut.includes(node) ? cut.filter((one) => one !== node) : [...cut, node]);
  const board = logBoardOf(world);
  const shown = board.slots.slice(-mostSlots);
  const make = (...moves: readonly LogMove[]): void => go(withLogSyncs(place, ...moves));
  return (
    <div class="log-stage">
      <LogTools
        {...{ place, go, make, cut }}
        leader={board.leader}
        isQuiet={world.network.flights.length === 0}
      />
      <div class="scroll">
        <table class="slots">
          <thead>
            <tr>
              {['member', ...shown, 'its store'].map((name) => (
                <th scope="col" key={name}>
                  {name}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {place.cluster.acceptors.map((node) => (
              <MemberRow
                key={node}
                {...{ node, board, shown, make, toggle }}
                isCut={cut.includes(node)}
                isUp={world.node(node).up}
              />
            ))}
          </tbody>
        </table>
      </div>
      <LogFlights {...{ world, make, cut }} />
      <LogSteps world={world} />
    </div>
  );
}

type Make = (...moves: readonly LogMove[]) => void;

interface ToolsProps extends LogStageProps {
  readonly leader: string | undefined;
  readonly isQuiet: boolean;
  readonly cut: readonly string[];
  readonly make: Make;
}

function LogTools({ place, go, leader, isQuiet, cut, make }: ToolsProps): JSX.Element {
  const [command, setCommand] = useState('x=1');
  // The simulator knows a command by its text.
  const isAsked = place.moves.some((one) => one.move === 'propose' && one.commands.includes(command));
  return (
    <p class="tools">
      <input
        aria-label="a command for the store"
        value={command}
        onInput={({ currentTarget: { value } }) => setCommand(value)}
      />
      <button
        type="button"
        class="do"
        disabled={leader === undefined || isAsked}
        onClick={() => leader !== undefined && make({ move: 'propose', node: leader, commands: [command] })}
      >
        {leader === undefined ? 'Nobody leads yet' : isAsked ? 'Asked: type another' : `Ask ${leader} for it`}
      </button>
      <button type="button" class="do" onClick={() => go(withTime(place))}>
        Let time pass
      </button>
      <button type="button" class="do" disabled={isQuiet} onClick={() => go(withAllDelivered(place, cut))}>
        Deliver everything
      </button>
    </p>
  );
}

interface MemberProps {
  readonly node: string;
  readonly isUp: boolean;
  readonly isCut: boolean;
  /** Cuts the network there, or mends it. */
  readonly toggle: (node: string) => void;
  readonly board: LogBoard;
  readonly shown: readonly number[];
  readonly make: Make;
}

function MemberRow({ node, isUp, isCut, board, shown, make, toggle }: MemberProps): JSX.Element {
  const store = [...(board.stores.get(node) ?? [])].map(([name, value]) => `${name}=${value}`);
  return (
    <tr class={isUp ? '' : 'down'}>
      <th scope="row">
        <span>{node}</span> {node === board.leader && <small>leads</small>}{' '}
        <button type="button" class="link" onClick={() => make({ move: isUp ? 'crash' : 'restart', node })}>
          {isUp ? 'crash' : 'restart'}
        </button>{' '}
        <button type="button" class="link" aria-pressed={isCut} onClick={() => toggle(node)}>
          {isCut ? 'join' : 'cut off'}
        </button>
      </th>
      {shown.map((slot) => {
        const entry = board.entries.get(node)?.get(slot);
        return (
          <td key={slot} class={entry?.isExecuted === true ? 'executed' : ''}>
            {entry?.command}{' '}
            {entry && <small>{entry.isExecuted ? 'executed' : `voted in ${entry.ballot}`}</small>}
          </td>
        );
      })}
      <td>{store.join(' ')}</td>
    </tr>
  );
}

function LogFlights({
  world,
  make,
  cut,
}: {
  world: LogWorld;
  make: Make;
  cut: readonly string[];
}): JSX.Element {
  const { network } = world;
  const left = network.flights.length - mostShown;
  return (
    <div class="elsewhere">
      <h3>{network.flights.length === 0 ? 'No message is on its way.' : 'On their way'}</h3>
      {network.flights.slice(0, mostShown).map((flight, index) => {
        const name = network.nameOf(flight);
        const { from, to, type, bal, slot } = name;
        const text = `${type}${bal === undefined ? '' : `, ballot ${bal}`}${slot === undefined ? '' : `, slot ${slot}`}`;
        const way = `${text} from ${from} to ${to}`;
        const lose = (): void => make({ move: 'lose', ...name });
        // The second click of a double click does nothing: another message lies there by then.
        return (
          <span
            class="token"
            key={index}
            onKeyDown={({ key }) => ['Delete', 'Backspace'].includes(key) && lose()}
          >
            <button
              type="button"
              disabled={cut.includes(from) || cut.includes(to)}
              onClick={({ detail }) => detail < 2 && make({ move: 'deliver', ...name })}
            >
              <small>
                {from} to {to}
              </small>{' '}
              {text}
            </button>
            <button
              type="button"
              aria-label={`double ${way}`}
              onClick={() => make({ move: 'duplicate', ...name })}
            >
              ×2
            </button>
            <button type="button" aria-label={`lose ${way}`} onClick={({ detail }) => detail < 2 && lose()}>
              ×
            </button>
          </span>
        );
      })}
      {left > 0 && <small>and {left} more</small>}
    </div>
  );
}

/** The moves as the steps of ReplicatedLog.tla that they are. */
function LogSteps({ world }: { world: LogWorld }): JSX.Element | null {
  const { events } = world.run();
  if (events.length === 0) return null;
  return (
    <Part title="The last steps in the specification" aside="ReplicatedLog">
      <ol class="steps" start={Math.max(1, events.length - mostSteps + 1)}>
        {events.slice(-mostSteps).map(({ process, seq, action, params }) => (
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
    </Part>
  );
}
