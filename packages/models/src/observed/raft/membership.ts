// The membership rules of ObservedRaft.tla.

import type { Violation } from '../monitor.js';
import { isCommitted } from './commitment.js';
import { leaderLog, prefix } from './logs.js';
import { pending, violated } from './rules.js';
import {
  type Configuration,
  configurationText,
  dropConfigsAfter,
  type Leader,
  type RaftState,
  type Server,
  seenTerm,
} from './state.js';

/** The server adopts a configuration. */
export function configure(state: RaftState, server: Server, config: Configuration): Violation | undefined {
  const campaign = state.candidates.get(seenTerm(server))?.get(server.name)?.campaign;
  if (campaign !== undefined && config.slot > campaign.now.slot && !hasSameVoters(config, campaign.now)) {
    const leader = state.leadership(server);
    const violation = leader && unsafeChange(state, leader, config);
    if (violation !== undefined) return violation;
    campaign.earlier.push({ config: campaign.now, until: leader?.branch.length ?? server.log.length });
    campaign.now = config;
  }
  dropConfigsAfter(server, Math.max(0, config.slot - 1));
  if (config.slot > 0) server.configs.push(config);
  return undefined;
}

function hasSameVoters(a: Configuration, b: Configuration): boolean {
  const [first, second] = [a, b].map(({ sets }) =>
    [...new Set(sets.map((voters) => JSON.stringify(voters)))].toSorted().join(),
  );
  return first === second;
}

function majoritiesIntersect(a: readonly string[], b: readonly string[]): boolean {
  return Math.floor(a.length / 2) + Math.floor(b.length / 2) + 2 > new Set([...a, ...b]).size;
}

function unsafeChange(state: RaftState, leader: Leader, config: Configuration): Violation | undefined {
  const old = leader.campaign.now;
  const change = `${leader.name} changes the voters from ${configurationText(old)} to ${configurationText(config)}`;
  const evidence = [[old.place, `${leader.name} adopts ${configurationText(old)}`]] as const;
  if (!old.sets.some((a) => config.sets.some((b) => majoritiesIntersect(a, b))))
    return violated('ConfigurationsOverlap', () => ({ message: `${change} in one step`, evidence }));
  const log = leaderLog(leader.branch);
  if (old.slot <= log.length && isCommitted(state, prefix(log, old.slot))) return undefined;
  return pending('OneChangeAtATime', leader.branch.term, () => ({
    message: `${change} before entry ${state.index(old.slot)} is committed`,
    evidence,
  }));
}
