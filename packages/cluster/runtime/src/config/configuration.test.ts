// @module-tag linux
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parseConfiguration, readConfiguration } from './configuration.js';

const nodes = ['a1', 'a2', 'a3'].map((id, i) => ({ id, address: `127.0.0.1:${7001 + i}` }));

function parse(change: object): ReturnType<typeof parseConfiguration> {
  return parseConfiguration(JSON.stringify({ cluster: 'parliament', nodes, ...change }), 'synod.json');
}

describe('parseConfiguration', () => {
  it('defaults to all roles, majority quorums and the default timing', () => {
    const { cluster, addresses } = parse({});
    expect(cluster).toMatchObject({
      name: 'parliament',
      acceptors: ['a1', 'a2', 'a3'],
      proposers: ['a1', 'a2', 'a3'],
      learners: ['a1', 'a2', 'a3'],
      quorums: { type: 'majority' },
      learning: { type: 'all' },
      timing: { retry: 200 },
    });
    expect(addresses['a2']).toEqual({ host: '127.0.0.1', port: 7002 });
  });

  it('accepts roles, quorums, learning and timing', () => {
    const { cluster } = parse({
      nodes: [...nodes, { id: 'l1', address: '[::1]:7009', roles: ['learner'] }],
      quorums: { type: 'weighted', weights: { a1: 2, a2: 1, a3: 1 } },
      learning: { type: 'distinguished', learner: 'l1' },
      timing: { retry: 50 },
    });
    expect(cluster.acceptors).toEqual(['a1', 'a2', 'a3']);
    expect(cluster.learners).toEqual(['a1', 'a2', 'a3', 'l1']);
    expect(cluster.timing).toMatchObject({ retry: 50, tries: 3 });
  });

  it('accepts listen addresses, which are not part of the cluster and need not be unique', () => {
    const withListen = nodes.map((node) => ({ ...node, listen: '0.0.0.0:7000' }));
    const { cluster, addresses, listen } = parse({ nodes: withListen });
    expect({ cluster, addresses, listen: {} }).toEqual(parse({}));
    expect(listen?.['a2']).toEqual({ host: '0.0.0.0', port: 7000 });
    expect(() => parse({ nodes: [{ ...nodes[0], listen: ':7000' }] })).toThrow(
      'invalid listen address ":7000" for a1',
    );
  });

  it.each([
    [
      { quorums: { type: 'explicit', quorums: [['a1'], ['a2', 'a3']] } },
      'quorums {a1} and {a2, a3} do not intersect',
    ],
    [{ nodes: [...nodes, nodes[0]] }, 'duplicate node ID a1'],
    [
      { nodes: [...nodes, { id: 'a4', address: '127.0.0.1:7001' }] },
      'two nodes have the same address, 127.0.0.1:7001.',
    ],
    [{ nodes: [{ id: 'a1', address: '7001' }] }, 'invalid address "7001" for a1'],
    [{ nodes: [{ id: 'a1', address: 'x:70000' }] }, 'expected HOST:PORT'],
    [{ nodes: [{ id: '../a', address: 'x:1' }] }, 'nodes[0].id: must be a letter'],
    [{ nodes: [] }, 'nodes: '],
    [{ nodez: [] }, 'nodez'],
    [{ cluster: 7 }, 'cluster: must be of type string.'],
    [{ cluster: undefined }, 'cluster: required field is missing.'],
    [
      { learning: { type: 'distinguished', learner: 'a9' } },
      'a9 is configured to receive votes, but is not a learner.',
    ],
    [{ timing: { backoff: { min: 5, max: 1 } } }, 'timing.backoff: expected "min" and "max", where'],
    [{ timing: { backoff: { least: 5, most: 1 } } }, '"min" does not exceed "max".'],
    [{ timing: { backoff: { min: 5 } } }, 'timing.backoff: expected "min" and "max"'],
    [{ timing: { backoff: { min: 5, max: 9, most: 7 } } }, 'timing.backoff: expected "min" and "max"'],
    [{ timing: { backoff: { min: 5, maximum: 9 } } }, 'maximum'],
  ])('rejects %j with a one-line message that names the file', (change, problem) => {
    expect(() => parse(change)).toThrow('invalid configuration in synod.json: ');
    expect(() => parse(change)).toThrow(problem);
    expect(() => parse(change)).not.toThrow('\n');
  });

  it.each([
    { min: 5, max: 9 },
    { least: 5, most: 9 },
  ])('accepts the backoff %j', (backoff) => {
    expect(parse({ timing: { backoff } }).cluster.timing.backoff).toEqual({ least: 5, most: 9 });
  });

  it('rejects invalid JSON and a missing file', () => {
    expect(() => parseConfiguration('{', 'synod.json')).toThrow('synod.json: not valid JSON');
    expect(() => readConfiguration('/nowhere/synod.json')).toThrow(
      'cannot read configuration file /nowhere/synod.json',
    );
  });
});

describe('readConfiguration', () => {
  it('reads the encodings that Windows editors and shells write', () => {
    const dir = mkdtempSync(join(tmpdir(), 'synod-config-'));
    const file = join(dir, 'cluster.json');
    const text = JSON.stringify({ cluster: 'sénat', nodes }, undefined, 2).replaceAll('\n', '\r\n');
    const littleEndian = Buffer.from(`\uFEFF${text}`, 'utf16le');
    const written = [text, `\uFEFF${text}`, littleEndian, Buffer.from(littleEndian).swap16()];
    for (const bytes of written) {
      writeFileSync(file, bytes);
      expect(readConfiguration(file)).toEqual(parseConfiguration(text, file));
    }
    expect(parseConfiguration(`\uFEFF${text}`, file)).toEqual(parseConfiguration(text, file));
    writeFileSync(file, littleEndian.subarray(2));
    expect(() => readConfiguration(file)).toThrow('UTF-16 without a byte-order mark');
    writeFileSync(file, text, 'latin1');
    expect(() => readConfiguration(file)).toThrow(`${file}: line 2: this line has bytes that are not valid`);
    rmSync(dir, { recursive: true });
  });

  it.runIf(process.platform === 'linux')('stops reading an infinite file at the size limit', () => {
    expect(() => readConfiguration('/dev/zero')).toThrow('/dev/zero: the file is larger than 1048576 bytes.');
  });
});

it('the error for invalid JSON contains no control characters', () => {
  expect(() => parseConfiguration('{"a": \u001b[2J', 'synod.json')).toThrow(/not valid JSON: [^\p{Cc}]*$/u);
});
