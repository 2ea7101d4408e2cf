import { setTimeout as delay } from 'node:timers/promises';
import { stripVTControlCharacters } from 'node:util';
import { untilInterrupted } from '@synod/signals/internal';
import { type Colours, colours } from '../../terminal/display.js';
import { type StoreOptions, withMembers } from '../client/connect.js';
import { type Judged, judge } from './problems.js';
import { leaderText, statusJson, statusText, timeText } from './text.js';

export interface StatusOptions extends StoreOptions {
  readonly watch?: boolean;
}

/** `synod status`: how the members of a store are. @returns 0 if all is well, and 1 if something is wrong */
export function statusCommand(options: StatusOptions, withColours: boolean): Promise<number> {
  return withMembers(options, async (addresses, client) => {
    const { askMembers } = await import('@synod/services');
    const look = async (): Promise<Judged> => judge(await askMembers(addresses, client), whereIn(options));
    if (options.watch === true) return watch(look, options.json === true, colours(withColours));
    const judged = await look();
    if (judged.exitCode === 2) {
      const { RuntimeError } = await import('@synod/runtime');
      throw new RuntimeError('cannot-connect', `${judged.problems[0]?.text}.`);
    }
    console.log(options.json === true ? statusJson(judged) : statusText(judged, colours(withColours)));
    return judged.exitCode;
  });
}

/** The options with which this command reached the store: one that it advises needs them, too. */
function whereIn({ endpoints, config, tlsCa, tlsCert, tlsKey }: StoreOptions): string {
  const given = { endpoints, config, 'tls-ca': tlsCa, 'tls-cert': tlsCert, 'tls-key': tlsKey };
  return Object.entries(given)
    .flatMap(([name, value]) => (value === undefined ? [] : [` --${name} ${value}`]))
    .join('');
}

/** The time between two looks, in milliseconds. */
const between = 1000;

/** Looks again and again until it is interrupted. On a terminal it draws the same lines anew; elsewhere each change is a line. */
export function watch(look: () => Promise<Judged>, isJson: boolean, paint: Colours): Promise<0> {
  return untilInterrupted<0>(async (signal) => {
    const draw = !isJson && process.stdout.isTTY ? drawnOn(process.stdout) : undefined;
    let before: Judged | undefined;
    while (!signal.aborted) {
      const judged = await look();
      const changes = changesIn(before, judged);
      if (draw !== undefined) draw(statusText(judged, paint));
      else if (!isJson) for (const line of changes) console.log(`${timeText(new Date())}  ${line}`);
      else if (changes.length > 0) console.log(statusJson(judged, 0));
      before = judged;
      await delay(between, undefined, { signal }).catch(() => {});
    }
    return 0;
  });
}

/** A sentence for each change since the last look; at the first one, for everything that is to be said. */
export function changesIn(before: Judged | undefined, now: Judged): readonly string[] {
  const [old, present] = [idsOf(before), idsOf(now)];
  const known = new Set(before?.problems.map(({ key }) => key));
  const lasting = new Set(now.problems.map(({ key }) => key));
  const changes = [
    ...(now.leader !== undefined && now.leader !== before?.leader ? [leaderText(now)] : []),
    ...(old.length === 0
      ? []
      : present.filter((id) => !old.includes(id)).map((id) => `${id} is a member now`)),
    ...(present.length === 0
      ? []
      : old.filter((id) => !present.includes(id)).map((id) => `${id} is no member any more`)),
    ...(before?.problems ?? []).flatMap(({ key, over }) =>
      over === undefined || lasting.has(key) ? [] : [over],
    ),
    ...now.problems.filter(({ key }) => !known.has(key)).map(({ text }) => text),
  ];
  const isWell = now.problems.length === 0 && (before === undefined || known.size > 0);
  return isWell ? [...changes, 'all members are well'] : changes;
}

function idsOf(judged: Judged | undefined): readonly string[] {
  return (judged?.members ?? []).flatMap(({ id }) => (id === undefined ? [] : [id]));
}

/** Draws a text on a terminal, over the one before. */
export function drawnOn(terminal: Pick<NodeJS.WriteStream, 'write' | 'columns'>): (text: string) => void {
  let rows = 0;
  return (text) => {
    const up = rows === 0 ? '' : `\x1b[${rows}A`;
    terminal.write(`${up}\x1b[J${text}\n`);
    // A line that is too long takes several.
    rows = text
      .split('\n')
      .map((line) => Math.max(1, Math.ceil(stripVTControlCharacters(line).length / (terminal.columns || 80))))
      .reduce((sum, each) => sum + each, 0);
  };
}
