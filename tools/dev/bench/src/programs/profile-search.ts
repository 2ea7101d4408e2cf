// Runs one search under V8's sampling profiler, and prints its CPU times as JSON. It needs Linux.
import { readFileSync } from 'node:fs';
import { Session } from 'node:inspector/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { type SearchProfile, serialShare } from '../corpus/serial-share.js';

const [clone = '', module, cfg, workers, maxStates] = process.argv.slice(2);
const explorer = pathToFileURL(join(clone, 'packages/checker/explorer/dist/index.js'));
const { checkModel } = (await import(explorer.href)) as {
  readonly checkModel: (...input: unknown[]) => Promise<{ readonly stats: { readonly generated: number } }>;
};

const threadSeconds = (): number =>
  Number.parseInt(readFileSync('/proc/thread-self/schedstat', 'utf8'), 10) / 1e9;

const session = new Session();
session.connect();
await session.post('Profiler.enable');
await session.post('Profiler.start');
const [threadBefore, processBefore] = [threadSeconds(), process.cpuUsage()];
const { stats } = await checkModel(module, { cfg, workers: Number(workers), maxStates: Number(maxStates) });
const [mainSeconds, { user, system }] = [threadSeconds() - threadBefore, process.cpuUsage(processBefore)];
const { profile } = await session.post('Profiler.stop');
const result: SearchProfile = {
  generated: stats.generated,
  totalSeconds: (user + system) / 1e6,
  serialSeconds: mainSeconds * serialShare(profile.nodes),
};
console.log(JSON.stringify(result));
