import type { Files } from '@synod/course/internal';
import { clusterOf } from '@synod/roles';
import type { Move } from '@synod/simulator';
import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { Panel, ViewHeader } from '../components/common.js';
import { saveFile } from '../components/files.js';
import { LogClusterDiagram } from '../components/log-cluster.js';
import { laneOrder, PaxosClusterDiagram } from '../components/paxos-cluster.js';
import { Player } from '../components/player.js';
import { RunList } from '../components/run-list.js';
import { StateTables } from '../components/state-tables.js';
import { type ClusterRoute, clusterRoute } from '../simulation/cluster-route.js';
import { type LogScenario, logStops, simulateLog } from '../simulation/log.js';
import { appendMove, simulate } from '../simulation/paxos.js';
import { formatSchedule, type Scenario, scenarioOf, scenarioRoute } from '../simulation/scenario.js';
import { clusterBallotState } from '../state/ballot-state.js';
import type { Navigation } from '../workspace/use-address.js';
import { OwnClusterView } from './own-cluster.js';

type PaxosScenario = Extract<Scenario, { kind: 'paxos' }>;

const proposers = ['p0', 'p1'];

/** Three acceptors, and two proposers that are also learners. */
const initialPaxosScenario: Scenario = {
  kind: 'paxos',
  cluster: clusterOf(['a1', 'a2', 'a3'], { name: 'play', proposers, learners: proposers }),
  moves: [],
};

const initialLogScenario: Scenario = {
  kind: 'log',
  cluster: clusterOf(['m1', 'm2', 'm3'], { name: 'play' }),
  timing: {},
  limits: {},
  moves: [],
};

interface ClusterProps {
  readonly navigation: Navigation;
  readonly answers: Files | undefined;
  /** Shows the counterexample for a simpler, incorrect algorithm, given the name of its root module. */
  readonly showCounterexample: (root: string) => void;
}

/** A schedule from a file may have moves that are not enabled. They are skipped. */
function appliedMoves(scenario: Scenario): number {
  const world = scenario.kind === 'paxos' ? simulate(scenario, scenario.moves).world : simulateLog(scenario);
  return world.run().schedule.moves.length;
}

export function ClusterView(props: ClusterProps): JSX.Element {
  const run = clusterRoute(props.navigation);
  const tabs = <ClusterTabs navigation={props.navigation} current={run.kind} />;
  if (run.kind !== 'own') return <ProductionCluster key={run.kind} {...props} {...{ run, tabs }} />;
  return <OwnClusterView answers={props.answers} {...{ run, tabs }} />;
}

function ClusterTabs({ navigation, current }: { navigation: Navigation; current: string }): JSX.Element {
  const tabs = { paxos: 'Single-decree Paxos', log: 'Replicated log', own: 'Your code' };
  return (
    <div class="tabs">
      {Object.entries(tabs).map(([kind, title]) => (
        <button
          key={kind}
          type="button"
          aria-pressed={current === kind}
          onClick={() => navigation.setRoute(navigation.routes[`cluster/${kind}`] ?? [kind])}
        >
          {title}
        </button>
      ))}
    </div>
  );
}

/** Lets the user drive a simulated cluster, which runs the production protocol code. */
function ProductionCluster(props: ClusterProps & { run: ClusterRoute; tabs: JSX.Element }): JSX.Element {
  const { run, showCounterexample } = props;
  const scenario = useMemo(() => {
    if (run.token !== '') return scenarioOf(run.token);
    return run.kind === 'log' ? initialLogScenario : initialPaxosScenario;
  }, [run.token]);
  const { moves } = scenario;
  // A schedule does not record the implementation, so it would not reproduce a seeded bug.
  const hasSeededBug = scenario.kind === 'paxos' && scenario.protocol !== undefined;
  const skipped = useMemo(() => moves.length - appliedMoves(scenario), [scenario]);
  const stops = useMemo(
    () =>
      scenario.kind === 'log'
        ? logStops(scenario)
        : [0, ...simulate(scenario, scenario.moves).rows.map((row) => row.moves)],
    [scenario],
  );
  const lastPosition = stops.length - 1;
  const position = Math.min(run.position ?? lastPosition, lastPosition);
  const isAtEnd = position === lastPosition;
  const shown = { ...scenario, moves: isAtEnd ? moves : moves.slice(0, stops[position]) } as Scenario;
  const continueWith = (next: Scenario, isFork = !isAtEnd): void =>
    run.change(scenarioRoute(next)[1] ?? '', isFork);
  // The diagram knows which nodes are isolated.
  const [resets, setResets] = useState(0);
  const reset = (): void => {
    continueWith({ ...scenario, moves: [] }, true);
    setResets(resets + 1);
  };
  const save = (): void => saveFile('schedule.ndjson', formatSchedule(scenario));
  const player = <Player {...{ position, lastPosition }} goTo={run.goTo} />;
  return (
    <>
      <ViewHeader
        headline={shown.kind === 'paxos' ? paxosHeadline(shown) : logHeadline(shown)}
        description={<Instructions {...{ skipped, hasSeededBug, showCounterexample }} />}
      >
        {props.tabs}
        <button type="button" class="btn" disabled={moves.length === 0} onClick={reset}>
          Reset
        </button>
        <button type="button" class="btn" disabled={moves.length === 0 || hasSeededBug} onClick={save}>
          Save schedule
        </button>
      </ViewHeader>
      {shown.kind === 'paxos' ? (
        <PaxosCluster
          key={resets}
          {...{ shown, position, player }}
          whole={scenario as PaxosScenario}
          goTo={run.goTo}
          applyMove={(move) => continueWith({ ...shown, moves: appendMove(shown, shown.moves, move) })}
        />
      ) : (
        <Panel title="Current state">
          {player}
          <LogClusterDiagram
            key={resets}
            scenario={shown}
            setScenario={(next) => continueWith({ ...next, kind: 'log' })}
          />
        </Panel>
      )}
    </>
  );
}

function Instructions(
  props: Pick<ClusterProps, 'showCounterexample'> & { skipped: number; hasSeededBug: boolean },
): JSX.Element {
  if (props.skipped > 0)
    return <>The saved run was not reproduced: {props.skipped} of its moves could not be applied.</>;
  return (
    <>
      Click a message to deliver it, ×2 to duplicate it, or × to drop it. Paxos never chooses two values, but{' '}
      <button type="button" class="link" onClick={() => props.showCounterexample('FixedRule')}>
        a simpler algorithm
      </button>{' '}
      can.{' '}
      {props.hasSeededBug && 'This cluster runs a seeded bug: acceptors forget their promises on restart.'}
    </>
  );
}

interface PaxosProps {
  readonly whole: PaxosScenario;
  /** The run up to `position`, which counts rows. */
  readonly shown: PaxosScenario;
  readonly position: number;
  readonly player: JSX.Element;
  readonly goTo: (position: number) => void;
  readonly applyMove: (move: Move) => void;
}

function PaxosCluster({ whole, shown, position, player, goTo, applyMove }: PaxosProps): JSX.Element {
  const { cluster } = whole;
  const { rows, values, start } = useMemo(() => simulate(whole, whole.moves), [whole]);
  const simulation = useMemo(() => ({ ...simulate(shown, shown.moves), values }), [whole, position]);
  const last = rows
    .slice(0, position)
    .findLast((row) => row.marker !== 'stuttering' && row.marker !== 'crash');
  const before = last && (rows[rows.indexOf(last) - 1]?.state ?? start);
  return (
    <div class="two-columns">
      <Panel title="Steps">
        {player}
        {rows.length === 0 && <p class="muted">Click Propose on p0 or p1 to start.</p>}
        <RunList laneOrder={laneOrder(cluster)} {...{ rows, position, values, goTo }} />
        {rows.length > 0 && <p class="muted small">Small dots and dashes mark stuttering steps.</p>}
      </Panel>
      <div class="current">
        <Panel title="Current state">
          <PaxosClusterDiagram {...{ cluster, simulation, applyMove }} />
        </Panel>
        {last !== undefined && (
          <Panel title="Latest specification step" aside={last.label}>
            <StateTables state={last.state} before={before} />
          </Panel>
        )}
      </div>
    </div>
  );
}

function paxosHeadline(scenario: PaxosScenario): string {
  const { world, rows, start } = simulate(scenario, scenario.moves);
  const learned = new Set(world.run().learned.map(({ val }) => val));
  const [value, other] = new Set(clusterBallotState(rows.at(-1)?.state ?? start)?.chosen?.values());
  if (other !== undefined) return `Agreement is violated: both ${value} and ${other} are chosen.`;
  if (learned.size === 1) return `${[...learned].join('')} is chosen.`;
  return value === undefined
    ? 'No value is chosen yet.'
    : `${value} is chosen, but no node has learned it yet.`;
}

function logHeadline(scenario: LogScenario): string {
  const { log } = simulateLog(scenario).run();
  return log.length === 0
    ? 'The log is empty. Advance time to elect a leader.'
    : `${log.length} ${log.length === 1 ? 'command' : 'commands'} executed.`;
}
