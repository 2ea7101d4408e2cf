import { beforeAll, describe, expect, it } from 'vitest';
import { thisClone } from '../compatibility/clone.js';
import { readCommands } from '../compatibility/commands.js';
import { readConfigurationFields } from '../compatibility/configuration.js';
import { readErrorCodes } from '../compatibility/error-codes.js';
import { standaloneCases } from '../compatibility/json-fields.js';
import { missingNames, type Names, recorded } from '../compatibility/releases.js';
import { observeServers, type ServerRecord } from '../compatibility/servers.js';

/** No caller could see this code: `runMutants` turned the error into an `undecided` outcome with only its message. */
const neverThrown = /\bneeds-clone$/;

describe.each([
  ['commands, options and arguments', 'commands.json', readCommands],
  ['error codes', 'error-codes.json', readErrorCodes],
  ['configuration fields', 'configuration.json', readConfigurationFields],
])('%s', (_, file, read) => {
  let current: Names;
  beforeAll(async () => {
    current = await read(thisClone);
  });

  it.each(recorded<Names>(file))('of release %s still exist', (_, names) => {
    expect(missingNames(names, current).filter((name) => !neverThrown.test(name))).toEqual([]);
  });
});

describe('running servers', () => {
  let observed: ServerRecord;
  beforeAll(async () => {
    observed = await observeServers(thisClone);
  });

  describe.each(recorded<ServerRecord>('servers.json'))('compared with %s', (_, record) => {
    it.each(['json', 'metrics', 'routes'] as const)('keep their %s', (kind) => {
      expect(missingNames(record[kind], observed[kind])).toEqual([]);
    });
  });

  it('every command with --json has a test case, so its fields are recorded for the next release', async () => {
    const cases = [...standaloneCases, ...Object.keys(observed.json)];
    expect(uncoveredJsonCommands(await readCommands(thisClone), cases)).toEqual([]);
  });
});

it.each(recorded<Names>('commands.json'))(
  'the baseline of release %s has the JSON fields of every command',
  (release, commands) => {
    const standalone = new Map(recorded<Names>('json-fields.json')).get(release);
    const servers = new Map(recorded<ServerRecord>('servers.json')).get(release);
    expect(uncoveredJsonCommands(commands, Object.keys({ ...standalone, ...servers?.json }))).toEqual([]);
  },
);

/** The commands that accept `--json` but do not appear in `cases`, a list of command lines. */
function uncoveredJsonCommands(commands: Names, cases: readonly string[]): readonly string[] {
  const withJson = Object.keys(commands).filter((name) => commands[name]?.includes('--json'));
  expect(withJson).not.toEqual([]);
  return withJson.filter((name) => !cases.some((line) => `synod ${line} `.startsWith(`${name} `)));
}

it('the compatibility check reports a missing name, and rejects an empty or absent baseline', () => {
  expect(missingNames({ kv: ['get', 'put'], lock: ['list'] }, { kv: ['get'] })).toEqual([
    'kv: put',
    'lock: list',
  ]);
  expect(() => missingNames({}, {})).toThrow('empty');
  expect(() => missingNames({ kv: [] }, {})).toThrow('empty');
  expect(() => recorded('absent.json')).toThrow('no release');
});
