import { expect, it } from 'vitest';
import { thisClone } from '../compatibility/clone.js';
import { readCommands } from '../compatibility/commands.js';
import { missingNames, type Names, recorded } from '../compatibility/releases.js';

it.each(recorded<Names>('commands.json'))(
  'the commands of %s keep their options and arguments',
  async (_, commands) => {
    expect(missingNames(commands, await readCommands(thisClone))).toEqual([]);
  },
);

it('a check reports a missing name, and rejects an empty or absent record', () => {
  expect(missingNames({ kv: ['get', 'put'], lock: ['list'] }, { kv: ['get'] })).toEqual([
    'kv: put',
    'lock: list',
  ]);
  expect(() => missingNames({}, {})).toThrow('empty');
  expect(() => missingNames({ kv: [] }, {})).toThrow('empty');
  expect(() => recorded('absent.json')).toThrow('no release');
});
