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
    /^a1 and a2 have an address of this machine: .* --id a1 or/,
  );
  expect(() => memberConfiguration(both, 'a3')).toThrow('the configuration has no member a3: it has a1, a2.');
});

it('reports a missing file', () => {
  expect(() => readServerConfiguration('/none.json')).toThrow(
    'the configuration /none.json cannot be read: there is no such file.',
  );
});

it.each([
  [{ quorum: 2 }, 'Unrecognized key: "quorum".'],
  [{ members: undefined, member: {} }, 'Unrecognized key: "member".'],
  [{ members: undefined }, 'members: it is missing.'],
  [{ tls: { ...tls, password: 'x' } }, 'tls: Unrecognized key: "password".'],
  [{ members: { a1: '10.0.0.1' } }, 'members.a1: it must be HOST:PORT, such as 127.0.0.1:7501.'],
  [{ members: { '1': '10.0.0.1:1' } }, 'members.1: the id of a member must be a letter'],
  [{ members: { a1: '10.0.0.1:1', a2: '10.0.0.1:1' } }, 'two members have the address 10.0.0.1:1.'],
  [{ members: {} }, 'it has no members.'],
  [{ data: '' }, 'data: it is empty.'],
])('rejects %j with a clear message', (fields, problem) => {
  expect(() => read(fields)).toThrow(`the configuration ${file} cannot be used: ${problem}`);
});
