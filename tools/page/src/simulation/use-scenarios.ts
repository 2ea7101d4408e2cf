import { readLogSchedule, readSchedule } from '@synod/simulator';
import { useEffect, useState } from 'preact/hooks';
import { formatSchedule, initialPaxosScenario, type Scenario } from '../views/cluster.js';

interface Scenarios {
  /** The current simulation. */
  readonly cluster: Scenario;
  /** The previous simulation, if any. */
  readonly previous: Scenario | undefined;
}

interface ScenarioControls extends Scenarios {
  readonly setScenario: (next: Scenario | ((current: Scenario) => Scenario)) => void;
  /** Starts another simulation, and keeps the current one as `previous`. */
  readonly startScenario: (next: Scenario) => void;
}

/** The cluster's run outlives a change of view and, unless it has a seeded bug, a reload. */
export function useScenarios(): ScenarioControls {
  const [scenarios, setScenarios] = useState<Scenarios>(() => ({
    cluster: storedScenario(),
    previous: undefined,
  }));
  useEffect(() => {
    const { cluster: scenario } = scenarios;
    const hasSchedule = scenario.kind === 'log' || scenario.protocol === undefined;
    try {
      sessionStorage.removeItem(storageKey);
      if (hasSchedule) sessionStorage.setItem(storageKey, formatSchedule(scenario));
    } catch {
      // Without storage, a reload starts a new cluster.
    }
  }, [scenarios]);
  return {
    ...scenarios,
    setScenario: (next) =>
      setScenarios((current) => ({
        ...current,
        cluster: typeof next === 'function' ? next(current.cluster) : next,
      })),
    startScenario: (next) =>
      setScenarios(({ cluster, previous }) => ({
        cluster: next,
        previous: cluster.moves.length > 0 ? cluster : previous,
      })),
  };
}

const storageKey = 'synod-cluster';

function storedScenario(): Scenario {
  try {
    return parseScenario(sessionStorage.getItem(storageKey) ?? '');
  } catch {
    return initialPaxosScenario;
  }
}

/**
 * Parses a saved simulator schedule, for either single-decree Paxos or the replicated log.
 *
 * @throws ScheduleError
 */
export function parseScenario(text: string): Scenario {
  const isLog = /^[^\n]*"log"/.test(text);
  return isLog ? { kind: 'log', ...readLogSchedule(text) } : { kind: 'paxos', ...readSchedule(text) };
}
