import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { clientConfiguration, memberConfiguration, readServerConfiguration } from '../src/configuration.js';

const dir = mkdtempSync(join(tmpdir(), 'synod-configuration-'));
afterAll(() => rmSync(dir, { recursive: true }));

const file = join(dir, 'synod.json');
const tls = { ca: 'ca.pem', cert: '/certs/{id}.pem', key: '/certs/{id}.key' };
const members = { a1: '10.0.0.1:7501', a2: '127.0.0.1:7502' };
const valid = { cluster: 'shop', members, data: 'data/{id}', tls };

/** Reads a configuration with some fields overridden. */
function read(fields: object): ReturnType<typeof readServerConfiguration> {
  writeFileSync(file, `\uFEFF${JSON.stringify({ ...valid, ...fields }, undefined, '\t')}\r\n`);
  return readServerConfiguration(file);
}

it('derives the options of members and clients from one file', () => {
  const configuration = read({});
  expect(memberConfiguration(configuration, 'a1')).toEqual({
    cluster: 'shop',
    members,
    id: 'a1',
    data: join(dir, 'data/a1'),
    tls: { ca: join(dir, 'ca.pem'), cert: '/certs/a1.pem', key: '/certs/a1.key' },
    http: '127.0.0.1:7601',
  });
  expect(clientConfiguration(configuration)).toEqual({
    addresses: ['10.0.0.1:7501', '127.0.0.1:7502'],
    options: {
      cluster: 'shop',
      tls: { ca: join(dir, 'ca.pem'), cert: '/certs/client.pem', key: '/certs/client.key' },
    },
  });
});

it('finds the local member by its address', () => {
  expect(memberConfiguration(read({})).id).toBe('a2');
  const both = read({ members: { a1: '127.0.0.1:7501', a2: '127.0.0.1:7502' } });
  expect(() => memberConfiguration(both)).toThrow(
    /^a1 and a2 each have an address on this machine\. .* --id a1 or/,
  );
  expect(() => memberConfiguration(both, 'a3')).toThrow(
    'a3 is not in the configuration. The members are a1, a2.',
  );
});

it('reports a missing file', () => {
  expect(() => readServerConfiguration('/none.json')).toThrow(
    'cannot read configuration file /none.json: no such file.',
  );
});

it.each([
  [{ quorum: 2 }, 'Unrecognized key: "quorum".'],
  [{ members: undefined, member: {} }, 'Unrecognized key: "member".'],
  [{ members: undefined }, 'members: required field is missing.'],
  [{ tls: { ...tls, password: 'x' } }, 'tls: Unrecognized key: "password".'],
  [{ members: { a1: '10.0.0.1' } }, 'members.a1: expected HOST:PORT, such as 127.0.0.1:7501.'],
  [{ members: { '1': '10.0.0.1:1' } }, 'members.1: a member ID must be a letter'],
  [{ members: { a1: '10.0.0.1:1', a2: '10.0.0.1:1' } }, 'two members have the same address, 10.0.0.1:1.'],
  [{ members: {} }, 'at least one member is required.'],
  [{ data: '' }, 'data: must not be empty.'],
])('rejects %j with a clear message', (fields, problem) => {
  expect(() => read(fields)).toThrow(`invalid configuration in ${file}: ${problem}`);
});
