import {
  logScheduleText,
  type Move,
  readLogSchedule,
  readSchedule,
  scheduleText,
  stories,
} from '@synod/simulator';
import { pack, unpack } from '../workspace/packed.js';
import type { LogScenario } from './log.js';
import type { ClusterSetup } from './paxos.js';

/** A single-decree or replicated-log cluster and its schedule of moves (simulator inputs). */
export type Scenario =
  | ({ readonly kind: 'paxos'; readonly moves: readonly Move[] } & ClusterSetup)
  | ({ readonly kind: 'log' } & LogScenario);

export function formatSchedule(scenario: Scenario): string {
  return scenario.kind === 'paxos'
    ? scheduleText(scenario)
    : logScheduleText({ ...scenario, timing: scenario.timing ?? {}, limits: scenario.limits ?? {} });
}

/** @throws ScheduleError */
export function parseScenario(text: string): Scenario {
  const isLog = /^[^\n]*"log"/.test(text);
  return isLog ? { kind: 'log', ...readLogSchedule(text) } : { kind: 'paxos', ...readSchedule(text) };
}

/** The route of the Cluster view for the end of a run. A seeded bug is known by the story that has it. */
export function scenarioRoute(scenario: Scenario): readonly string[] {
  const protocol = scenario.kind === 'paxos' ? scenario.protocol : undefined;
  const story = protocol && stories.find((candidate) => candidate.protocol === protocol)?.name;
  return [scenario.kind, pack(scenario, { schedule: formatSchedule(scenario), story })];
}

/** @throws ScheduleError if the token is damaged */
export function scenarioOf(token: string): Scenario {
  const { schedule = '', story } = Object(unpack(token)) as { schedule?: string; story?: string };
  const protocol = stories.find(({ name }) => name === story)?.protocol;
  return { ...parseScenario(schedule), ...(protocol && { protocol }) };
}
