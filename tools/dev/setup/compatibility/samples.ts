// Samples of what a user of a release keeps: a project, schedules, trace segments and recorded proof strategies.
// Each `write` function runs the release itself, so a baseline holds only what worked with that release.
import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { executable, importPackage, withScratch } from './clone.js';
import { type Files, pack, unpack } from './stored-data.js';

export const input = (name: string): string => join(import.meta.dirname, 'inputs', name);

/** Runs a release's CLI, and returns its output. Throws unless the exit code is 0. */
export function synod(root: string, ...args: string[]): string {
  return execFileSync(process.execPath, [executable(root), ...args], { encoding: 'utf8' });
}

/** A directory for `--project` with one model, and what `synod conform` compared in it. */
export interface ProjectSample {
  readonly files: Files;
  readonly compared: { readonly states: number; readonly steps: number; readonly operators: object };
}

export function writeProjectSample(root: string): Promise<ProjectSample> {
  return withScratch(async ({ dir }) => {
    const model = 'MCPaxosOne';
    const readJson = (path: string) => JSON.parse(readFileSync(join(root, path), 'utf8'));
    const sources = Object.keys(readJson(`traces/tlc/${model}/manifest.json`).sources);
    for (const path of [`traces/tlc/${model}`, ...sources.map((name) => `specs/${name}`)])
      cpSync(join(root, path), join(dir, path), { recursive: true });
    const models = readJson('specs/models.json').models.filter(
      ({ name }: { name: string }) => name === model,
    );
    writeFileSync(join(dir, 'specs/models.json'), JSON.stringify({ models }));
    const files = pack(dir);
    const [{ states, steps, operators }] = JSON.parse(
      synod(root, '--project', dir, 'conform', '--json'),
    ).models;
    return { files, compared: { states, steps, operators } };
  });
}

export interface ScheduleSample {
  readonly isLog: boolean;
  readonly text: string;
  /** The number of moves that the release applied when it replayed the schedule. */
  readonly applied: number;
}

/** Any prefix of a schedule is a schedule. */
const maxMoves = 120;
const prefix = (text: string): string => text.split('\n', maxMoves + 1).join('\n');

export async function writeScheduleSamples(root: string): Promise<Record<string, ScheduleSample>> {
  const simulator = await importPackage(root, 'simulator');
  const cluster = (await importPackage(root, 'roles')).clusterOf(['n1', 'n2', 'n3']);
  const options = { cluster, faults: simulator.allFaults };
  const samples: Record<string, ScheduleSample> = {};
  const { schedule } = simulator.simulate(8, { ...options, values: ['A', 'B'] });
  const text = prefix(simulator.scheduleText(schedule));
  const { moves } = simulator.replay(simulator.readSchedule(text)).schedule;
  samples['single-decree'] = { isLog: false, text, applied: moves.length };
  // The first releases had no replicated log.
  for (const seed of 'simulateLog' in simulator ? [11, 17] : []) {
    const logText = prefix(simulator.logScheduleText(simulator.simulateLog(seed, options).schedule));
    const replayed = simulator.replayLog(simulator.readLogSchedule(logText)).schedule;
    samples[`log-${seed}`] = { isLog: true, text: logText, applied: replayed.moves.length };
  }
  return samples;
}

/** The production trace of a store with three members, and what `synod validate` covered in it. */
export interface SegmentSample {
  readonly files: Files;
  readonly covered: { readonly records?: readonly Readonly<Record<string, unknown>>[] };
}

export function writeSegmentSample(root: string): Promise<SegmentSample> {
  return withScratch(async ({ dir }) => {
    const { replicate, store } = await importPackage(root, 'services');
    const { memoryNetwork } = await importPackage(root, 'log');
    const members = ['a1', 'a2', 'a3'];
    const directory = join(dir, 'traces');
    const common = { members, cluster: 'shop', rotatingTrace: { directory }, log: () => {} };
    // The second segment of each member starts with a checkpoint of its recovered state.
    for (const value of ['before the restart', 'after the restart']) {
      const network = memoryNetwork(members);
      const running = await Promise.all(
        members.map((id) =>
          replicate(store, { ...common, id, data: join(dir, id), transport: network.transport(id) }),
        ),
      );
      try {
        for (const member of running) {
          await member.execute({ type: 'put', key: Buffer.from('pears'), value: Buffer.from(value) });
          await member.read({ type: 'status' });
        }
      } finally {
        await Promise.all(running.map((member) => member.stop()));
      }
    }
    const files = pack(directory);
    return { files, covered: await validateSegments(root, files) };
  });
}

/** Returns what `synod validate` covers in a production trace. Throws unless the trace conforms. */
export function validateSegments(root: string, files: Files): Promise<SegmentSample['covered']> {
  return withScratch(async ({ dir }) => {
    unpack(files, dir);
    const output = synod(root, 'validate', '--together', dir, '--json');
    const [report] = JSON.parse(output).executions;
    return report.covered;
  });
}

/** A module, and the `NAME.proof.json` that `synod prove --record` wrote for it. */
export interface ProofSample {
  readonly module: string;
  readonly strategies: string;
}

export async function writeProofSample(root: string): Promise<ProofSample> {
  const module = readFileSync(input('Mail.tla'), 'utf8');
  return { module, strategies: await recordStrategies(root, module) };
}

/** Proves Mail.tla, starting from these recorded strategies, and returns the new record. */
export function recordStrategies(root: string, module: string, strategies?: string): Promise<string> {
  return withScratch(async ({ dir }) => {
    const record = join(dir, 'Mail.proof.json');
    writeFileSync(join(dir, 'Mail.tla'), module);
    if (strategies !== undefined) writeFileSync(record, strategies);
    synod(root, 'prove', join(dir, 'Mail.tla'), '--record');
    return readFileSync(record, 'utf8');
  });
}
