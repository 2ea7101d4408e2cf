import { expect, test } from 'vitest';
import { commandEntry } from '../../test/applications.js';
import { randomCommands } from '../../test/store/random-commands.js';
import { type Entry, encodeEntry } from '../protocol/entry.js';
import { formatOf } from '../state/format.js';
import { createStateMachine } from '../state/machine.js';
import { storeFormat } from './format.js';
import { settingNames, settingNoteName } from './settings.js';
import { store } from './state-machine.js';

/** The format that an entry is said to need, and the one that it gives a new store with an open session. */
function formatsAround(entry: Uint8Array, before: readonly Entry[] = []): readonly number[] {
  const state = createStateMachine({ ...store(), machineVersion: 2 });
  const format = formatOf(state, () => false, storeFormat);
  const entries = [{ type: 'open', ttl: 1000 } as const, ...before].map(encodeEntry);
  for (const [i, bytes] of [...entries, entry].entries()) state.apply(i + 1, bytes);
  return [format.ofCommand(entry), format.ofState()];
}

const note = (name: string, text?: string) => ({ type: 'note', name, text });
const text = Buffer.from('dropPrevious, setting maxTxnOps');

test('exactly the commands that change the format of the state are recognised beforehand', () => {
  const commands = [
    ...settingNames.flatMap((name) =>
      ['2000', 'false', '', undefined].map((value) => note(settingNoteName(name), value)),
    ),
    ...[true, false, 1].map((dropPrevious) => ({ dropPrevious, type: 'quota' })),
    { type: 'put', key: text, value: text },
    note('configured a1', String(text)),
    String(text),
    ...randomCommands(200),
  ];
  const found = commands.map((command) => formatsAround(commandEntry(1, 1, command), [{ type: 'upgrade' }]));
  for (const [needed = 0, reached] of found) expect(Math.max(needed, 3)).toBe(reached);
  expect(found.map(([needed]) => needed).filter((needed) => needed !== 1)).toEqual([4, 4, 4, 6]);
});

test.each<[Entry, number, number]>([
  [{ type: 'upgrade' }, 3, 3],
  [{ type: 'switch-version', version: 2 }, 5, 5],
  [{ type: 'prepare-switch', version: 2, pauseMs: 1 }, 5, 1],
  [{ type: 'prepare-switch', version: 0, pauseMs: 0 }, 1, 1],
  [{ type: 'low-disk', isLowDisk: true }, 1, 1],
])('%j needs format %i, and leaves a state of format %i', (entry, ...expected) => {
  expect(formatsAround(encodeEntry(entry))).toEqual(expected);
});

test('a malformed command needs no format', () => {
  const entry = encodeEntry({ type: 'run', session: 1, sequence: 1, ackedSequence: 0, command: text });
  expect(formatsAround(entry)).toEqual([1, 1]);
});
