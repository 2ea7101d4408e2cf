import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  type CoverageReport,
  readExecution,
  readMappedLog,
  readMapping,
  type Trace,
} from '@synod/conformance';
import { parseConfiguration } from '@synod/runtime/internal';
import { parseManifest } from '@synod/tla/node/internal';
import { describe, expect, it, onTestFinished } from 'vitest';
import { synod } from '../../../trace/test/synod.js';

const sample = (path: string): string => join(import.meta.dirname, '../compatibility', path);
const slow = { timeout: 60_000 };

function temporaryFolder(): string {
  const dir = mkdtempSync(join(tmpdir(), 'synod-stored-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  return dir;
}

describe.each(['0773d21a', '4f5dd073'])('a coverage report written by %s', (version) => {
  // Version 0773d21a used a different order for the steps of Lock and for the states of Clocks.
  it.each(['Lock', 'Clocks'])('covers the same states and steps of %s', slow, async (name) => {
    const coverage = async (...args: string[]): Promise<CoverageReport> => {
      const run = await synod(['coverage', '--spec', sample(`inputs/${name}.tla`), '--json', ...args]);
      expect(run).toMatchObject({ status: 0, stderr: '' });
      return JSON.parse(run.stdout) as CoverageReport;
    };
    const merged = await coverage('--merge', sample(`releases/${version}/${name}.coverage.json`));
    const counted = await coverage(sample(`inputs/${name}.ndjson`));
    expect(merged.steps.taken).toBeGreaterThan(3);
    expect(merged.sets).toEqual(counted.sets);
  });

  it('is rejected for a different specification of the same size', slow, async () => {
    const spec = join(temporaryFolder(), 'Lock.tla');
    const text = readFileSync(sample('inputs/Lock.tla'), 'utf8');
    writeFileSync(
      spec,
      text.replace('Init == owner = {} /\\ waiting = {}', 'Init == owner = {} /\\ waiting = Client'),
    );
    const merge = ['--merge', sample(`releases/${version}/Lock.coverage.json`)];
    const run = await synod(['coverage', '--spec', spec, '--cfg', sample('inputs/Lock.cfg'), ...merge]);
    expect(run).toMatchObject({ status: 2, stderr: expect.stringContaining('different graph') });
  });
});

describe('the files written by version 661145b', () => {
  const file = (name: string): string => sample(`releases/661145b/${name}`);
  const text = (name: string): string => readFileSync(file(name), 'utf8');

  it.each([
    ['a state graph', ['graph', file('graph.ndjson'), '--stats'], /states +4/],
    ['a state graph in one JSON object', ['graph', file('graph.json'), '--stats'], /states +4/],
    [
      'a coverage report',
      ['coverage', '--model', 'MCConsensus', '--merge', file('coverage.json')],
      /actions/,
    ],
    ['a schedule', ['simulate', '--replay', file('schedule.ndjson')], /./],
  ])('%s is read by the CLI', async (_, args, expected) => {
    expect(await synod(args)).toMatchObject({ status: 0, stdout: expect.stringMatching(expected) });
  });

  it('a trace is read', async () => {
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

  it('a mapping is read and applied to a log', async () => {
    const mapping = readMapping(text('map.json'), 'map.json');
    const { events } = await readMappedLog(mapping, { chunks: [text('log.ndjson')], file: 'log.ndjson' });
    expect(events.map(({ action }) => action)).toContain('Stand');
  });

  it('a manifest and a cluster configuration are read', () => {
    expect(parseManifest(text('manifest.json'), 'manifest.json')).toMatchObject({
      format: 1,
      model: 'MCConsensus',
    });
    expect(parseConfiguration(text('cluster.json'), 'cluster.json').cluster.name).toBe('promises');
  });
});
