import { beforeAll, describe, expect, it } from 'vitest';
import { thisClone } from '../compatibility/clone.js';
import { readCommands } from '../compatibility/commands.js';
import { readConfigurationFields } from '../compatibility/configuration.js';
import { readErrorCodes } from '../compatibility/error-codes.js';
import { standaloneCases } from '../compatibility/json-fields.js';
import { missingNames, type Names, recorded } from '../compatibility/releases.js';
import { observeServers, type ServerRecord } from '../compatibility/servers.js';

describe.each([
  ['commands, options and arguments', 'commands.json', readCommands],
  ['error codes', 'error-codes.json', readErrorCodes],
  ['configuration fields', 'configuration.json', readConfigurationFields],
])('%s', (_, file, read) => {
  it.each(recorded<Names>(file))('of %s still exist', async (_, names) => {
    expect(missingNames(names, await read(thisClone))).toEqual([]);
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

  it('every command with --json has a case, so the next release records it', async () => {
    const cases = [...standaloneCases, ...Object.keys(observed.json)];
    expect(withoutCase(await readCommands(thisClone), cases)).toEqual([]);
  });
});

it.each(recorded<Names>('commands.json'))(
  'the record of %s has the JSON of every command',
  (release, commands) => {
    const standalone = new Map(recorded<Names>('json-fields.json')).get(release);
    const servers = new Map(recorded<ServerRecord>('servers.json')).get(release);
    expect(withoutCase(commands, Object.keys({ ...standalone, ...servers?.json }))).toEqual([]);
  },
);

/** The commands that accept `--json` and are run by none of these command lines. */
function withoutCase(commands: Names, cases: readonly string[]): readonly string[] {
  const withJson = Object.keys(commands).filter((name) => commands[name]?.includes('--json'));
  expect(withJson).not.toEqual([]);
  return withJson.filter((name) => !cases.some((line) => `synod ${line} `.startsWith(`${name} `)));
}

it('a check reports a missing name, and rejects an empty or absent record', () => {
  expect(missingNames({ kv: ['get', 'put'], lock: ['list'] }, { kv: ['get'] })).toEqual([
    'kv: put',
    'lock: list',
  ]);
  expect(() => missingNames({}, {})).toThrow('empty');
  expect(() => missingNames({ kv: [] }, {})).toThrow('empty');
  expect(() => recorded('absent.json')).toThrow('no release');
});
