import { readFileSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { readExecution, readMappedLog, readMapping, type Trace } from '@synod/conformance';
import { parseConfiguration } from '@synod/runtime';
import { parseManifest } from '@synod/tla/node';
import { program } from '@synod/trace';
import { describe, expect, it } from 'vitest';
import { broken, fieldsOf, printed, written, writtenFolder } from '../promises.js';

const root = resolve(import.meta.dirname, '../../../..');

it('the fields that earlier versions printed with --json are printed', async () => {
  const folder = writtenFolder();
  try {
    expect(broken('json', await fieldsOf(root, folder))).toEqual([]);
  } finally {
    rmSync(folder, { recursive: true });
  }
});

describe('files that 661145b wrote', () => {
  const file = (name: string): string => join(written, name);
  const text = (name: string): string => readFileSync(file(name), 'utf8');

  it.each([
    ['a state graph', ['graph', file('graph.ndjson'), '--stats'], /states +4/],
    ['a state graph that is one JSON object', ['graph', file('graph.json'), '--stats'], /states +4/],
    [
      'a report of coverage',
      ['coverage', '--model', 'MCConsensus', '--merge', file('coverage.json')],
      /actions/,
    ],
    ['a schedule', ['simulate', '--replay', file('schedule.ndjson')], /./],
  ])('%s is read by the program', async (_, words, expected) => {
    let exitCode = -1;
    const finish = (code: number): void => void (exitCode = code);
    const output = await printed(() => program(finish).parseAsync(['node', 'synod', ...words]));
    expect([exitCode, output]).toEqual([0, expect.stringMatching(expected)]);
  });

  it('a trace', async () => {
    const { header, events } = (await readExecution({
      chunks: [text('trace.ndjson')],
      file: 'trace.ndjson',
    })) as Trace;
    expect([header.spec, header.order]).toEqual(['Paxos', 'clock']);
    expect(events.map(({ action }) => action)).toEqual([
      'Phase1a',
      'Phase1b',
      'Phase2a',
      'Phase2b',
      undefined,
    ]);
  });

  it('a mapping, with a log', async () => {
    const mapping = readMapping(text('map.json'), 'map.json');
    const { events } = await readMappedLog(mapping, { chunks: [text('log.ndjson')], file: 'log.ndjson' });
    expect(events.map(({ action }) => action)).toContain('Stand');
  });

  it('a manifest, and the configuration of a cluster', () => {
    expect(parseManifest(text('manifest.json'), 'manifest.json')).toMatchObject({
      format: 1,
      model: 'MCConsensus',
    });
    expect(parseConfiguration(text('cluster.json'), 'cluster.json').cluster.name).toBe('promises');
  });
});
