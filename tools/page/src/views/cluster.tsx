import type { Files } from '@synod/course/internal';
import { clusterOf } from '@synod/roles';
import { logScheduleText, type Move, scheduleText } from '@synod/simulator';
import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { Panel, ViewHeader } from '../components/common.js';
import { saveFile } from '../components/files.js';
import { LogClusterDiagram } from '../components/log-cluster.js';
import { laneOrder, PaxosClusterDiagram } from '../components/paxos-cluster.js';
import { RunList } from '../components/run-list.js';
import { StateTables } from '../components/state-tables.js';
import { type LogScenario, simulateLog } from '../simulation/log.js';
import { appendMove, type ClusterSetup, simulate } from '../simulation/paxos.js';
import { clusterBallotState } from '../state/ballot-state.js';
import { OwnClusterView } from './own-cluster.js';

/** A single-decree Paxos cluster and its schedule of moves (simulator inputs), from the user or a scripted scenario. */
export interface PaxosScenario extends ClusterSetup {
  readonly moves: readonly Move[];
}

/** A single-decree or replicated-log cluster and its schedule of moves. */
export type Scenario =
  ({ readonly kind: 'paxos' } & PaxosScenario) | ({ readonly kind: 'log' } & LogScenario);

const proposers = ['p0', 'p1'];

/** Three acceptors, and two proposers that are also learners. */
export const initialPaxosScenario: Scenario = {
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
  /** `own` and a seed select the cluster of the course. */
  readonly route: readonly string[];
  readonly setRoute: (route: readonly string[]) => void;
  readonly answers: Files | undefined;
  readonly cluster: Scenario;
  readonly setScenario: (scenario: Scenario | ((current: Scenario) => Scenario)) => void;
  /** Starts another simulation. The current one is kept as `previous`. */
  readonly startScenario: (scenario: Scenario) => void;
  readonly previous: Scenario | undefined;
  /** Shows the counterexample for a simpler, incorrect algorithm, given the name of its root module. */
  readonly showCounterexample: (root: string) => void;
}

export function formatSchedule(scenario: Scenario): string {
  return scenario.kind === 'paxos'
    ? scheduleText(scenario)
    : logScheduleText({ ...scenario, timing: scenario.timing ?? {}, limits: scenario.limits ?? {} });
}

/** A schedule from a file may have moves that are not enabled. They are skipped. */
function appliedMoves(scenario: Scenario): number {
  const world = scenario.kind === 'paxos' ? simulate(scenario, scenario.moves).world : simulateLog(scenario);
  return world.run().schedule.moves.length;
}

export function ClusterView(props: ClusterProps): JSX.Element {
  const {
    route: [name, seed],
    setRoute,
    answers,
  } = props;
  if (name !== 'own') return <ProductionCluster {...props} />;
  return (
    <OwnClusterView
      key={seed}
      answers={answers}
      seed={Number(seed) || 0}
      setSeed={(next) => setRoute(['own', String(next)])}
    >
      <ClusterTabs {...props} current="own" />
    </OwnClusterView>
  );
}

function ClusterTabs({ current, setRoute, startScenario }: ClusterProps & { current: string }): JSX.Element {
  const tabs = [
    ['Single-decree Paxos', initialPaxosScenario],
    ['Replicated log', initialLogScenario],
    ['Your code', undefined],
  ] as const;
  const select = (scenario: Scenario | undefined): void => {
    setRoute(scenario === undefined ? ['own'] : []);
    if (scenario !== undefined) startScenario(scenario);
  };
  return (
    <div class="tabs">
      {tabs.map(([title, scenario]) => (
        <button
          key={title}
          type="button"
          aria-pressed={current === (scenario?.kind ?? 'own')}
          onClick={() => select(scenario)}
        >
          {title}
        </button>
      ))}
    </div>
  );
}

/** Lets the user drive a simulated cluster, which runs the production protocol code. */
function ProductionCluster(props: ClusterProps): JSX.Element {
  const { cluster: scenario, setScenario, startScenario, previous, showCounterexample } = props;
  const { moves } = scenario;
  // A schedule does not record the implementation, so it would not reproduce a seeded bug.
  const hasSeededBug = scenario.kind === 'paxos' && scenario.protocol !== undefined;
  const skipped = useMemo(() => moves.length - appliedMoves(scenario), [scenario]);
  const save = (): void => saveFile('schedule.ndjson', formatSchedule(scenario));
  return (
    <>
      <ViewHeader
        headline={scenario.kind === 'paxos' ? paxosHeadline(scenario) : logHeadline(scenario)}
        description={<Instructions {...{ skipped, hasSeededBug, showCounterexample }} />}
      >
        <ClusterTabs {...props} current={scenario.kind} />
        <button
          type="button"
          class="btn"
          disabled={moves.length === 0}
          onClick={() => startScenario({ ...scenario, moves: [] })}
        >
          Reset
        </button>
        <button type="button" class="btn" disabled={moves.length === 0 || hasSeededBug} onClick={save}>
          Save schedule
        </button>
        {previous !== undefined && (
          <button type="button" class="btn" onClick={() => startScenario(previous)}>
            Restore previous run
          </button>
        )}
      </ViewHeader>
      {scenario.kind === 'paxos' ? (
        <PaxosCluster
          {...scenario}
          setScenario={(next) => setScenario({ kind: 'paxos', ...next })}
          // Use an updater function, because two messages may be clicked before the next render.
          applyMove={(move) =>
            setScenario((current) =>
              current.kind === 'paxos'
                ? { ...current, moves: appendMove(current, current.moves, move) }
                : current,
            )
          }
        />
      ) : (
        <LogClusterDiagram
          scenario={scenario}
          setScenario={(next) => setScenario({ ...next, kind: 'log' })}
        />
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

interface PaxosProps extends PaxosScenario {
  readonly setScenario: (scenario: PaxosScenario) => void;
  readonly applyMove: (move: Move) => void;
}

function PaxosCluster({ cluster, protocol, moves, setScenario, applyMove }: PaxosProps): JSX.Element {
  const simulation = useMemo(() => simulate({ cluster, protocol }, moves), [cluster, protocol, moves]);
  const { rows, values, start } = simulation;
  const rewindTo = (row: number): void =>
    setScenario({ cluster, protocol, moves: moves.slice(0, rows[row]?.moves ?? 0) });
  const last = rows.findLast((row) => row.marker !== 'stuttering' && row.marker !== 'crash');
  const before = last && (rows[rows.indexOf(last) - 1]?.state ?? start);
  return (
    <div class="two-columns">
      <Panel
        title="Steps"
        aside={
          rows.length > 0 && (
            <button type="button" class="link" onClick={() => rewindTo(rows.length - 2)}>
              Undo
            </button>
          )
        }
      >
        {rows.length === 0 && <p class="muted">Click Propose on p0 or p1 to start.</p>}
        <RunList
          laneOrder={laneOrder(cluster)}
          rows={rows}
          position={rows.length}
          values={values}
          goTo={(position) => rewindTo(position - 1)}
        />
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
