// Runs one search, whose workers are ready from its start, and prints its CPU times as JSON.
import type { MeteredSearch } from '../corpus/critical-path.js';
import { compilerModule, field, log, own, threadMs } from './chunk-meter.js';

interface Compiler {
  readonly compileModel: (options: object) => { readonly engine: unknown; readonly programs: unknown };
  readonly exploreEngine: (engine: unknown, options: object) => Promise<Partial<MeteredSearch>>;
}

interface Rounds {
  commit: (this: Rounds, ...chunk: unknown[]) => unknown;
}

const [module = '', cfg, threads, limit] = process.argv.slice(2);
const { compileModel, exploreEngine } = await compilerModule<Compiler>('index');
const { loadModel } = await compilerModule<{
  loadModel: (module: string, options: object) => Promise<object>;
}>('node/load');
const { prototype } = (await compilerModule<{ Rounds: { prototype: Rounds } }>('search/rounds')).Rounds;
const { commit } = prototype;
const commits = new Map<number, number>();
let commitMs = 0;
let committing = 0;
prototype.commit = function (region, ...rest): unknown {
  // The seen set may grow between two commits, in a round of its own.
  if (region === 0) committing = Atomics.load(log.control, field.round);
  const startedAt = threadMs();
  const counts = commit.call(this, region, ...rest);
  const ms = threadMs() - startedAt;
  commits.set(committing, (commits.get(committing) ?? 0) + ms);
  commitMs += ms;
  return counts;
};

const { engine, programs } = compileModel({
  ...(await loadModel(module, { cfg, translate: true })),
  countSteps: true,
});
const startedAt = threadMs();
const { generated = 0, usedLearnedDeltas = false } = await exploreEngine(engine, {
  limit: Number(limit),
  check: { deadlock: false },
  threads: {
    count: Number(threads),
    module: new URL('./chunk-meter.js', import.meta.url).href,
    from: programs,
    ...(threads !== '1' && { worth: 0 }),
  },
});
const serialMs = threadMs() - startedAt - own.ms - commitMs;
const rounds = Array.from({ length: 1 + Atomics.load(log.control, field.round) }, (_, round) => ({
  chunks: [] as number[],
  commitMs: commits.get(round) ?? 0,
}));
for (let at = 0; at < 2 * Atomics.load(log.control, field.chunks); at += 2)
  rounds[log.chunks[at] as number]?.chunks.push(log.chunks[at + 1] as number);
console.log(JSON.stringify({ generated, usedLearnedDeltas, serialMs, rounds } satisfies MeteredSearch));
