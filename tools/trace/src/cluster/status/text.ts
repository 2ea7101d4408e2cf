import type { LogStatus } from '@synod/log';
import type { MemberReport } from '@synod/services';
import { thousands } from '@synod/tla';
import type { Colours } from '../../terminal/display.js';
import { resultJson } from '../../terminal/json-frame.js';
import { plainTable } from '../../terminal/table.js';
import { type Judged, sizeText } from './problems.js';

const heads = ['member', 'state', 'commands', 'behind', 'data', 'free', 'program'];

/** The state of a store for people: who leads, the members in a table, and what is wrong. */
export function statusText(judged: Judged, paint: Colours, now: Date = new Date()): string {
  const { members, problems, cluster } = judged;
  const columns = tellsVersions(members) ? heads.length : heads.length - 1;
  const rows = members.map((member) => rowOf(member, judged).slice(0, columns));
  const well = members.length === 1 ? 'the member is well.' : `all ${members.length} members are well.`;
  const last =
    problems.length === 0 ? paint.green(well) : problems.map(({ text }) => paint.red(`${text}.`)).join('\n');
  if (cluster === undefined) return last;
  return [
    `${paint.bold(cluster)}: ${leaderText(judged, now)}.`,
    plainTable(heads.slice(0, columns), rows, paint, process.stdout.columns || 100),
    last,
  ].join('\n\n');
}

/** Whether the last column, the program, says anything: in a clone every version is 0.0.0. */
function tellsVersions(members: readonly MemberReport[]): boolean {
  const versions = new Set(
    members.flatMap(({ status }) => (status === undefined ? [] : [status.program ?? '0.0.0'])),
  );
  return versions.size > 1 || !versions.has('0.0.0');
}

/** `a2 leads since 10:23:05`. */
export function leaderText(
  { leader, since }: Pick<Judged, 'leader' | 'since'>,
  now: Date = new Date(),
): string {
  if (leader === undefined) return 'nobody leads';
  return since === undefined ? `${leader} leads` : `${leader} leads since ${timeText(new Date(since), now)}`;
}

function rowOf(
  { id, address, status, problem }: MemberReport,
  { leader, members }: Judged,
): readonly string[] {
  const name = id ?? address;
  const state = stateText(status, problem);
  if (status === undefined) return [name, state, '–', '–', '–', '–', '–'];
  const { applied, space, program = '–' } = status;
  const first = members.find((member) => member.id === leader)?.status;
  const behind =
    first === undefined || first === status ? '–' : thousands(Math.max(0, first.index - applied));
  return [
    name,
    state,
    thousands(applied),
    behind,
    space === undefined ? '–' : sizeText(space.data),
    space === undefined ? '–' : sizeText(space.free),
    program,
  ];
}

/** The same for programs, with everything that the members say. */
export function statusJson({ exitCode, problems, ...judged }: Judged, indent?: number): string {
  const verdict = { 0: 'well', 1: 'not well', 2: 'could not tell' }[exitCode];
  return resultJson(exitCode, { verdict, problems: problems.map(({ text }) => text), ...judged }, indent);
}

/**
 * How a member is, in a word or two: the same in all tables.
 *
 * @param problem the reason for which it can answer nobody, if somebody has asked
 */
export function stateText(status: LogStatus | undefined, problem?: string): string {
  if (status === undefined) return 'no answer';
  const { role, leader, joining, configuration, waitsFor, paused = false } = status;
  if (configuration === 0 || waitsFor !== undefined) return 'waits';
  if (joining !== undefined) return joiningText(joining);
  if (role === 'preparing') return 'elects';
  if (role !== 'leading' && leader === undefined) return 'no leader';
  if (problem !== undefined || paused) return 'waits';
  return role === 'leading' ? 'leads' : 'follows';
}

function joiningText({ size = 0, here = 0 }: NonNullable<LogStatus['joining']>): string {
  return size === 0 ? 'joins' : `joins: ${Math.floor((100 * here) / size)} %`;
}

/** A time of today, or a day and a time, as the clock on the wall shows it. */
export function timeText(time: Date, now: Date = new Date()): string {
  // Swedes write 2026-04-05 10:23:05.
  const text = time.toLocaleString('sv');
  return time.toDateString() === now.toDateString() ? text.slice(11) : text;
}
