import type { LogStatus } from '@synod/log';
import type { MemberReport, ServiceStatus } from '@synod/services';
import { thousands } from '@synod/tla/internal';
import type { Colours } from '../../terminal/display.js';
import { resultJson } from '../../terminal/json-result.js';
import { plainTable } from '../../terminal/table.js';
import { type ClusterHealth, sizeText } from './problems.js';

const headers = ['member', 'state', 'applied', 'lag', 'data', 'free', 'version'];

/** Formats a store's health: the leader, a table of the members, and the problems. */
export function statusText(health: ClusterHealth, paint: Colours, now: Date = new Date()): string {
  const { members, problems, cluster } = health;
  const rows = members.map((member) => tableRow(member, health));
  const healthyText =
    members.length === 1 ? 'the member is healthy.' : `all ${members.length} members are healthy.`;
  const summary =
    problems.length === 0
      ? paint.green(healthyText)
      : problems.map(({ text }) => paint.red(`${text}.`)).join('\n');
  if (cluster === undefined) return summary;
  return [
    `${paint.bold(cluster)}: ${leaderText(health, now)}.`,
    plainTable(headers, rows, paint, process.stdout.columns || 100),
    ...machineVersionText(members),
    ...formatText(members),
    summary,
  ].join('\n\n');
}

/** Formats the versions of the state machine, once any member declares a second one. */
function machineVersionText(members: readonly MemberReport[]): readonly string[] {
  const statuses = members.flatMap(({ status }) => status ?? []);
  if (statuses.every(({ supportedMachineVersion = 1 }) => supportedMachineVersion === 1)) return [];
  const inForce = Math.max(...statuses.map(({ machineVersion = 1 }) => machineVersion));
  const supported = statuses.map(
    ({ member, supportedMachineVersion = 1 }) => `${member} supports ${supportedMachineVersion}`,
  );
  return [`state machine version ${inForce} is in force: ${supported.join(', ')}.`];
}

/** Formats the oldest release that can open the data of every member that reports it. */
function formatText(members: readonly MemberReport[]): readonly string[] {
  const releases = members.flatMap(({ status }) => status?.oldestRelease ?? []);
  const oldest = releases.toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true })).at(-1);
  return oldest === undefined ? [] : [`the data needs Synod ${oldest} or later.`];
}

/** Formats the leader, such as `a2 is the leader (since 10:23:05)`. */
export function leaderText(
  { leader, since }: Pick<ClusterHealth, 'leader' | 'since'>,
  now: Date = new Date(),
): string {
  if (leader === undefined) return 'no leader';
  return since === undefined
    ? `${leader} is the leader`
    : `${leader} is the leader (since ${timeText(new Date(since), now)})`;
}

function tableRow(
  { id, address, status, problem }: MemberReport,
  { leader, members }: ClusterHealth,
): readonly string[] {
  const name = id ?? address;
  const state = stateText(status, problem);
  if (status === undefined) return [name, state, '–', '–', '–', '–', '–'];
  const { applied, space, program: version = '–' } = status;
  const leaderStatus = members.find((member) => member.id === leader)?.status;
  const lag =
    leaderStatus === undefined || leaderStatus === status
      ? '–'
      : thousands(Math.max(0, leaderStatus.index - applied));
  return [
    name,
    state,
    thousands(applied),
    lag,
    space === undefined ? '–' : sizeText(space.data),
    space === undefined ? '–' : sizeText(space.free),
    version,
  ];
}

/** Formats a store's health as JSON, with the members' complete reports. */
export function statusJson({ exitCode, problems, ...health }: ClusterHealth, indent?: number): string {
  // The released JSON values for healthy, unhealthy and unreachable.
  const verdict = { 0: 'well', 1: 'not well', 2: 'could not tell' }[exitCode];
  return resultJson(exitCode, { verdict, problems: problems.map(({ text }) => text), ...health }, indent);
}

/**
 * A short label for a member's state, shared by all tables.
 *
 * @param problem the reason why the member cannot serve clients, if that was checked
 */
export function stateText(
  status: (LogStatus & Pick<ServiceStatus, 'quarantined'>) | undefined,
  problem?: string,
): string {
  if (status === undefined) return 'unreachable';
  const { role, leader, joining, configuration, waitsFor, paused = false } = status;
  if (configuration === 0 || waitsFor !== undefined) return 'waiting';
  if (joining !== undefined) return joiningText(joining);
  if (status.quarantined?.includes(status.member) === true) return 'quarantined';
  if (role === 'preparing') return 'candidate';
  if (role !== 'leading' && leader === undefined) return 'no leader';
  if (problem !== undefined || paused) return 'waiting';
  return role === 'leading' ? 'leader' : 'follower';
}

function joiningText({ size = 0, here: receivedBytes = 0 }: NonNullable<LogStatus['joining']>): string {
  return size === 0 ? 'joining' : `joining (${Math.floor((100 * receivedBytes) / size)}%)`;
}

/** Formats a local time, with the date unless it is today. */
export function timeText(time: Date, now: Date = new Date()): string {
  // The Swedish locale gives 2026-04-05 10:23:05.
  const text = time.toLocaleString('sv');
  return time.toDateString() === now.toDateString() ? text.slice(11) : text;
}
