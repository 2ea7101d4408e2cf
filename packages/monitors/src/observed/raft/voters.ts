// The rules of ObservedRaft.tla that tie a server's voters to its log. The Configure lines are the only evidence of what an
// entry holds, so each is compared with those of all servers.

import { deferral, type Explanation, type Violation } from '../monitor.js';
import { isPrefix, type Log, lastTerm, leaderLog, prefix } from './logs.js';
import { pending } from './rules.js';
import {
  type Campaign,
  type Configuration,
  configurationText,
  countBelow,
  type RaftState,
  type Report,
  type Server,
  seenTerm,
} from './state.js';

/** Whether each set of voters in `a` is one of `b`. */
export function hasVotersOf(b: Configuration, a: Configuration): boolean {
  return a.sets.every((voters) => b.sets.some((other) => JSON.stringify(other) === JSON.stringify(voters)));
}

export function hasSameVoters(a: Configuration, b: Configuration): boolean {
  return hasVotersOf(a, b) && hasVotersOf(b, a);
}

const termAt = (log: Log, later: number, slot: number): number =>
  slot <= log.length ? lastTerm(prefix(log, slot)) : later;

const reportsUpTo = ({ reports }: RaftState, slot: number): number =>
  countBelow(reports, (report) => report.slot, slot + 1);

/** The last configuration that is reported up to a slot of a log, whose further entries are of the term `later`. */
function reported(state: RaftState, log: Log, later: number, slot: number): Configuration | Report {
  for (let at = reportsUpTo(state, slot) - 1; at >= 0; at -= 1) {
    const report = state.reports[at] as Report;
    if (report.term === termAt(log, later, report.slot)) return report;
  }
  return state.initial;
}

function adoption(state: RaftState, name: string, config: Configuration): Explanation['evidence'][number] {
  return [config.place, `${name} adopts ${configurationText(config)} with entry ${state.index(config.slot)}`];
}

function source(state: RaftState, known: Configuration | Report): Explanation['evidence'] {
  return 'server' in known ? [adoption(state, known.server, known)] : [];
}

const claim = (state: RaftState, name: string, config: Configuration): string =>
  `${name} counts ${configurationText(config)} at entry ${state.index(config.slot)}`;

function disagreement(state: RaftState, term: number, text: string, known: Configuration): Violation {
  return pending('VotersAgree', term, () => ({
    message: `${text}, but the voters there are ${configurationText(known)}`,
    evidence: source(state, known),
  }));
}

/** A candidate wins only with the voters of its log, even if its Configure line was excused. */
export function wrongElectorate(
  state: RaftState,
  name: string,
  { log, config }: Campaign,
  term: number,
): Violation | undefined {
  const { slot } = config;
  if (slot === 0 || slot > log.length) return undefined;
  const known = reported(state, log, -1, slot);
  if (hasSameVoters(config, known) || (known.slot < slot && slot > state.server(name).snapshot))
    return undefined;
  return disagreement(state, term, `${claim(state, name, config)}, and wins term ${term} with them`, known);
}

/** Checks a Configure line against the others, and returns the function that records it. */
export function adopt(
  state: RaftState,
  server: Server,
  config: Configuration,
  force: boolean,
): Violation | (() => void) {
  const { name, configs } = server;
  const { slot } = config;
  // If its log does not reach that far yet, the entry is of its own campaign, or else the latest leader's.
  const campaign = state.candidates.get(seenTerm(server))?.get(name)?.campaign;
  // One that has removed its campaign's configuration is deposed, although it may not have logged the new term yet.
  const stands = campaign !== undefined && campaign.now.slot <= (configs.at(-1) as Configuration).slot;
  const isCertain = slot > 0 && (slot <= server.log.length || stands);
  const latest = state.leaders.get(state.highestLeaderTerm)?.branch;
  const later = stands ? seenTerm(server) : (latest?.term ?? -1);
  const log = isCertain || latest === undefined ? server.log : leaderLog(latest);
  const term = termAt(log, later, slot);
  const known = reported(state, log, later, slot);
  // A new server may be started with the voters that it will have, and report them until it has caught up.
  const isVoter = ({ sets }: Configuration): boolean => sets.some((voters) => voters.includes(name));
  const wasVoter = (report: Report): boolean =>
    report.slot <= slot && isVoter(report) && report.term === termAt(log, later, report.slot);
  const counts =
    isCertain && (!isVoter(config) || [known, state.initial].some(isVoter) || state.reports.some(wasVoter));
  const isInSnapshot = counts && slot <= server.snapshot;
  const isRepeated = counts && known.slot === slot;
  if (slot > 0 && !hasSameVoters(config, known)) {
    const [removed, place] =
      server.truncated.find(([old]) => old.slot >= slot && hasSameVoters(old, config)) ?? [];
    if (removed !== undefined && state.leadership(server)?.branch.term !== term) {
      return pending('RevertsOnTruncation', seenTerm(server), () => ({
        message: `${claim(state, name, config)}, but it has removed the entry with those voters, and its log has ${configurationText(known)}`,
        evidence: [
          ...source(state, known),
          adoption(state, name, removed),
          [place, `${name} removes entry ${state.index(removed.slot)}`],
        ],
      }));
    }
    // The line may be for an entry that is about to replace this one.
    const isDoomed =
      latest !== undefined && latest.term > term && !isPrefix(prefix(log, slot), leaderLog(latest));
    if ((isRepeated || isInSnapshot) && !isDoomed)
      return disagreement(state, term, claim(state, name, config), known);
  }
  // The creator of the snapshot has reported each change in it, so its lines must come first.
  if (isInSnapshot && !force) return deferral;
  return () => {
    const { situations } = state;
    situations.note('voters that two servers report', isRepeated && (known as Report).server !== name);
    situations.note('changed voters in a snapshot', isInSnapshot && !hasSameVoters(config, state.initial));
    situations.note('voters that are reported after a truncation', server.truncated.length > 0);
    if (counts && !isRepeated)
      state.reports.splice(reportsUpTo(state, slot), 0, { ...config, term, server: name });
    configs.length = countBelow(configs, (held) => held.slot, Math.max(1, slot));
    if (slot > 0) configs.push(config);
    server.reached = Math.max(server.reached, slot);
    server.truncated = [];
    server.configPlace = config.place;
  };
}

/** The server campaigns or stores an entry, and must have adopted the configurations up to a slot of its log. */
export function outdatedVoters(
  state: RaftState,
  server: Server,
  slot: number,
  action: string,
): Violation | undefined {
  const { name, log, configs } = server;
  const held = configs.at(-1) as Configuration;
  const known = slot > held.slot ? reported(state, log, -1, slot) : held;
  if (known.slot <= held.slot || hasSameVoters(known, held)) return undefined;
  const part = known.slot <= server.snapshot ? 'snapshot' : 'log';
  return pending('KeepsConfiguration', seenTerm(server), () => ({
    message: `${name} ${action} while it counts ${configurationText(held)}, but its ${part} has ${configurationText(known)} in entry ${state.index(known.slot)}`,
    evidence: [...source(state, known), [server.configPlace, `${name} reports ${configurationText(held)}`]],
  }));
}
