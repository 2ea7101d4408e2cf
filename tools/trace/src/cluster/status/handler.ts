import { setTimeout as delay } from 'node:timers/promises';
import { stripVTControlCharacters } from 'node:util';
import { untilInterrupted } from '@synod/signals/internal';
import { type Colours, colours } from '../../terminal/display.js';
import { type StoreOptions, withMembers } from '../client/connect.js';
import { assessHealth, type ClusterHealth } from './problems.js';
import { leaderText, statusJson, statusText, timeText } from './text.js';

export interface StatusOptions extends StoreOptions {
  readonly watch?: boolean;
}

/** Runs `synod status`. @returns 0 if the cluster is healthy, and 1 if it has a problem */
export function statusCommand(options: StatusOptions, color: boolean): Promise<number> {
  return withMembers(options, async (addresses, client) => {
    const { getMemberStatuses } = await import('@synod/services');
    const poll = async (): Promise<ClusterHealth> =>
      assessHealth(await getMemberStatuses(addresses, client), connectionFlags(options));
    if (options.watch === true) return watch(poll, options.json === true, colours(color));
    const health = await poll();
    if (health.exitCode === 2) {
      const { RuntimeError } = await import('@synod/runtime');
      throw new RuntimeError('cannot-connect', `${health.problems[0]?.text}.`);
    }
    console.log(options.json === true ? statusJson(health) : statusText(health, colours(color)));
    return health.exitCode;
  });
}

/** Formats the user's connection flags, so that suggested commands can include them. */
function connectionFlags({ endpoints, config, tlsCa, tlsCert, tlsKey }: StoreOptions): string {
  const flags = { endpoints, config, 'tls-ca': tlsCa, 'tls-cert': tlsCert, 'tls-key': tlsKey };
  return Object.entries(flags)
    .flatMap(([name, value]) => (value === undefined ? [] : [` --${name} ${value}`]))
    .join('');
}

const pollIntervalMs = 1000;

/** Polls until interrupted. On a terminal it redraws the table; otherwise it prints one line per change. */
function watch(poll: () => Promise<ClusterHealth>, isJson: boolean, palette: Colours): Promise<0> {
  return untilInterrupted<0>(async (signal) => {
    const draw = !isJson && process.stdout.isTTY ? createRedrawer(process.stdout) : undefined;
    let before: ClusterHealth | undefined;
    while (!signal.aborted) {
      const health = await poll();
      const changes = describeChanges(before, health);
      if (draw !== undefined) draw(statusText(health, palette));
      else if (!isJson) for (const line of changes) console.log(`${timeText(new Date())}  ${line}`);
      else if (changes.length > 0) console.log(statusJson(health, 0));
      before = health;
      await delay(pollIntervalMs, undefined, { signal }).catch(() => {});
    }
    return 0;
  });
}

/** Describes each change since the previous poll. On the first poll, it describes the whole state. */
export function describeChanges(before: ClusterHealth | undefined, now: ClusterHealth): readonly string[] {
  const [oldIds, newIds] = [memberIds(before), memberIds(now)];
  const oldProblems = new Set(before?.problems.map(({ key }) => key));
  const newProblems = new Set(now.problems.map(({ key }) => key));
  const changes = [
    ...(now.leader !== undefined && now.leader !== before?.leader ? [leaderText(now)] : []),
    ...(oldIds.length === 0
      ? []
      : newIds.filter((id) => !oldIds.includes(id)).map((id) => `${id} was added to the cluster`)),
    ...(newIds.length === 0
      ? []
      : oldIds.filter((id) => !newIds.includes(id)).map((id) => `${id} was removed from the cluster`)),
    ...(before?.problems ?? []).flatMap(({ key, resolved }) =>
      resolved === undefined || newProblems.has(key) ? [] : [resolved],
    ),
    ...now.problems.filter(({ key }) => !oldProblems.has(key)).map(({ text }) => text),
  ];
  const becameHealthy = now.problems.length === 0 && (before === undefined || oldProblems.size > 0);
  return becameHealthy ? [...changes, 'all members are healthy'] : changes;
}

function memberIds(health: ClusterHealth | undefined): readonly string[] {
  return (health?.members ?? []).flatMap(({ id }) => (id === undefined ? [] : [id]));
}

/** Returns a function that draws text on a terminal over the previous text. */
export function createRedrawer(
  terminal: Pick<NodeJS.WriteStream, 'write' | 'columns'>,
): (text: string) => void {
  let rows = 0;
  return (text) => {
    const up = rows === 0 ? '' : `\x1b[${rows}A`;
    terminal.write(`${up}\x1b[J${text}\n`);
    // A long line wraps onto several rows.
    rows = text
      .split('\n')
      .map((line) => Math.max(1, Math.ceil(stripVTControlCharacters(line).length / (terminal.columns || 80))))
      .reduce((sum, count) => sum + count, 0);
  };
}
