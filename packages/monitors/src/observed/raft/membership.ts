// The membership rules of ObservedRaft.tla.

import { deferral, type Explanation, type Violation } from '../monitor.js';
import { commits, isCommitted } from './commitment.js';
import { emptyLog, lastTerm, leaderLog, prefix } from './logs.js';
import { pending, violated } from './rules.js';
import {
  type Configuration,
  configurationText,
  election,
  type Leader,
  type RaftState,
  type Server,
  seenTerm,
} from './state.js';
import { adopt, hasSameVoters, hasVotersOf } from './voters.js';

/**
 * The server adopts a configuration. For a candidate, the effect depends on the lines of other servers: on whether it has
 * won yet, and on the entries that followers have stored ahead of it. A lenient check assumes the best of both.
 */
export function configure(
  state: RaftState,
  server: Server,
  config: Configuration,
  force: boolean,
): Violation | undefined {
  const { deferred } = state;
  const term = seenTerm(server);
  const campaign = state.candidates.get(term)?.get(server.name)?.campaign;
  deferred?.delete(server);
  const record = adopt(state, server, config, force);
  if (typeof record !== 'function') return record;
  if (campaign !== undefined && config.slot > campaign.now.slot && !hasSameVoters(config, campaign.now)) {
    const leader = state.leadership(server);
    const hasSurelyWon = lastTerm(server.log) === term;
    if (leader !== undefined && (hasSurelyWon || deferred === undefined)) {
      const violation = unsafeChange(state, leader, config, hasSurelyWon);
      if (violation !== undefined) return violation;
    }
    const hasLost = leader === undefined && state.leaders.has(term);
    if (deferred !== undefined && !hasLost && !force) {
      deferred.add(server);
      return deferral;
    }
    // Had another deferred line come first, followers might have stored any number of further entries.
    const until =
      deferred !== undefined && deferred.size > 0
        ? Number.POSITIVE_INFINITY
        : (leader?.branch.length ?? server.log.length);
    campaign.earlier.push({ config: campaign.now, until });
    campaign.now = config;
    state.situations.note('a membership change', leader !== undefined);
    state.situations.note(
      'a membership change by a later leader',
      leader !== undefined && campaign.log.length > 0 && config.slot > campaign.log.length,
    );
  }
  record();
  return undefined;
}

function majoritiesIntersect(a: readonly string[], b: readonly string[]): boolean {
  return Math.floor(a.length / 2) + Math.floor(b.length / 2) + 2 > new Set([...a, ...b]).size;
}

function unsafeChange(
  state: RaftState,
  leader: Leader,
  config: Configuration,
  hasSurelyWon: boolean,
): Violation | undefined {
  const old = leader.campaign.now;
  const change = `${leader.name} changes the voters from ${configurationText(old)} to ${configurationText(config)}`;
  const evidence = [[old.place, `${leader.name} adopts ${configurationText(old)}`]] as const;
  if (!old.sets.some((a) => config.sets.some((b) => majoritiesIntersect(a, b)))) {
    const explain = (): Explanation => ({ message: `${change} in one step`, evidence });
    return hasSurelyWon
      ? violated('ConfigurationsOverlap', explain)
      : pending('ConfigurationsOverlap', leader.branch.term, explain);
  }
  const log = leaderLog(leader.branch);
  if (old.slot > log.length || !isCommitted(state, prefix(log, old.slot))) {
    return pending('OneChangeAtATime', leader.branch.term, () => ({
      message: `${change} before entry ${state.index(old.slot)} is committed`,
      evidence,
    }));
  }
  const isInherited = config.slot <= leader.branch.base.length;
  const isJoint = hasVotersOf(old, config) || hasVotersOf(config, old);
  if (isInherited || isJoint || commits(state, leader, emptyLog)) return undefined;
  return pending('CommitsBeforeChange', leader.branch.term, () => ({
    message: `${change} before any entry of its term ${leader.branch.term} is committed`,
    evidence: [...evidence, election(leader)],
  }));
}
