// Runs TLC's search on a private copy of a model: on this machine, or as the server of a distributed run.
import { createReadStream, existsSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { untilInterrupted } from '@synod/signals/internal';
import type { Tlc } from '../find.js';
import { sha256 } from '../model-sources.js';
import { isViolation, runTlcWithSignal } from '../run.js';
import { writeFiles } from '../scratch.js';
import type { Address } from './address.js';
import { CheckpointDirectory, type CheckpointOptions } from './checkpoint.js';
import { type Checks, withChecks } from './config-text.js';
import { runServer, stackOption } from './distributed.js';
import { type SearchOutput, type SearchProgress, SearchReader } from './output.js';

export interface SearchRequest extends Checks {
  readonly tlc: Tlc;
  /** The name of the root module. */
  readonly root: string;
  /** The text of each module of the specification, by file name. */
  readonly modules: ReadonlyMap<string, string>;
  /** Likewise, the modules to use if TLC's jar has none of that name. */
  readonly bundled: ReadonlyMap<string, string>;
  /** Directories and jars with Java overrides. */
  readonly libraries: readonly string[];
  /** The text of the cfg file. Its checks are replaced with those of the request. */
  readonly cfg: string;
  /** Properties that were requested, but that TLC does not get. A recovery may omit more than the run before it. */
  readonly omittedProperties: readonly string[];
  readonly checkDeadlock: boolean;
  /** A recovery uses the number that its checkpoint was made with. */
  readonly threads: number;
  readonly checkpoint: CheckpointOptions | undefined;
  /** If present, TLC listens here for workers, and leaves the search to them. */
  readonly server: Address | undefined;
  readonly signal: AbortSignal;
  readonly onProgress: (progress: SearchProgress) => void;
  /** Receives a line about each checkpoint and worker. */
  readonly onStatus: (text: string) => void;
  /** Receives the output of `Print`, after TLC has exited. */
  readonly onPrint: ((text: string) => void) | undefined;
  /** Receives what must be removed if this process dies: once TLC has started, and undefined once it has exited. */
  readonly onProcess?: (running: { readonly pid: number; readonly scratch: string } | undefined) => void;
}

/** @throws InputError if the checkpoint directory or the server's address cannot be used */
export function searchWithTlc(request: SearchRequest): Promise<SearchOutput & { readonly threads: number }> {
  // SIGHUP ends the process without a result. TLC would outlive it, and fill the disk.
  return untilInterrupted(
    (hangUp) => searchInScratch({ ...request, signal: AbortSignal.any([request.signal, hangUp]) }),
    undefined,
    ['SIGHUP'],
  );
}

async function searchInScratch(request: SearchRequest): ReturnType<typeof searchWithTlc> {
  const { tlc, root, modules, bundled, checkDeadlock, checkpoint, server } = request;
  const files = new Map([...modules, [`${root}.cfg`, withChecks(request.cfg, request)]]);
  const requested = {
    ...request,
    properties: [...request.properties, ...request.omittedProperties].toSorted(),
  };
  const inputs = {
    ...Object.fromEntries([...modules].map(([name, text]) => [name, sha256(text)])),
    'the cfg file or --check': sha256(`${withChecks(request.cfg, requested)}${checkDeadlock}`),
    'the root module': root,
    'the bundled modules': sha256([...bundled.values()].join('')),
    'the version of TLC': tlc.sha256,
  };
  const scratch = await mkdtemp(join(tmpdir(), 'synod-'));
  let directory: CheckpointDirectory | undefined;
  try {
    directory = checkpoint && new CheckpointDirectory(checkpoint, inputs, request.threads);
    await writeFiles(join(scratch, 'model'), files);
    await writeFiles(join(scratch, 'bundled'), bundled);
    const threads = directory?.threads ?? request.threads;
    const output = await run({ ...request, threads }, scratch, directory);
    return { ...output, threads: server === undefined ? threads : output.joined };
  } finally {
    if ((await directory?.close()) === true)
      request.onStatus('to continue from the last checkpoint, add --recover');
    await rm(scratch, { recursive: true, force: true });
  }
}

async function run(
  request: SearchRequest,
  scratch: string,
  directory: CheckpointDirectory | undefined,
): Promise<SearchOutput> {
  const { tlc, root, threads, checkpoint, server, onProgress, onStatus, onPrint } = request;
  const controller = new AbortController();
  const reader = new SearchReader({
    onProgress,
    onStatus,
    onCheckpoint: () =>
      void directory?.commit().then(
        (isSaved) => isSaved && onStatus(`checkpoint written to ${checkpoint?.dir}`),
        (error: unknown) =>
          onStatus(`could not write a checkpoint to ${checkpoint?.dir}: ${(error as Error).message}`),
      ),
    onError: () => directory?.stopCommits(),
    onUnsound: () => controller.abort(),
  });
  const common = {
    tlc,
    // TLC can hang after it runs out of memory, because its main thread dies while the others wait.
    java: [
      stackOption,
      '-XX:+ExitOnOutOfMemoryError',
      `-Dtlc2.TLCGlobals.chkpt=${checkpoint?.intervalMs ?? 0}`,
    ],
    stdio: 'pipe',
    onLine: reader.line,
    onSpawn(pid: number) {
      request.onProcess?.({ pid, scratch });
      directory?.setOwner(pid);
    },
    signal: AbortSignal.any([request.signal, controller.signal]),
  } as const;
  const options = tlcOptions(request, scratch, directory);
  // What the specification prints goes to a file, so that it cannot pass for a message of TLC.
  const [model, bundled, printed] = [
    join(scratch, 'model'),
    join(scratch, 'bundled'),
    join(scratch, 'printed'),
  ];
  const exitCode = await (server === undefined
    ? runTlcWithSignal({
        ...common,
        libraries: [bundled, ...request.libraries],
        arguments: [
          ...options,
          '-workers',
          String(threads),
          '-userFile',
          printed,
          join(model, `${root}.tla`),
        ],
        cwd: process.cwd(),
      })
    : runServer(
        { ...common, libraries: [bundled], arguments: [...options, root], cwd: model },
        server,
        printed,
      )
  ).finally(() => request.onProcess?.(undefined));
  directory?.stopCommits();
  if (onPrint !== undefined && existsSync(printed))
    for await (const line of createInterface({ input: createReadStream(printed) })) onPrint(line);
  const output = reader.finish(exitCode);
  const hasVerdict = output.failure === undefined || isViolation(exitCode);
  if (hasVerdict && !request.signal.aborted) directory?.discard();
  return output;
}

/** The options that a local search and a server share. */
function tlcOptions(
  { checkDeadlock, checkpoint }: SearchRequest,
  scratch: string,
  directory: CheckpointDirectory | undefined,
): readonly string[] {
  return [
    // TLC picks a fingerprint function at random, even when it recovers fingerprints that another one computed.
    '-fp',
    '0',
    '-tool',
    '-metadir',
    directory?.metadir ?? join(scratch, 'states'),
    ...(checkDeadlock ? [] : ['-deadlock']),
    ...(directory !== undefined && checkpoint?.recover === true ? ['-recover', directory.runDir] : []),
  ];
}
