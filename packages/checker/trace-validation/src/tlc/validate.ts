import { createReadStream } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { hasArrays } from '@synod/state-space/core/internal';
import { InputError, outcomeReader, type Place, SynodError, type TlaValue, tupleReader } from '@synod/tla';
import { isComplete, nonAsciiGuard } from '@synod/tla/internal';
import { orderEvents, refuseCausal } from '../order.js';
import { exactTrace, wildcardWarning } from '../pattern/empty-objects.js';
import type { InvariantReport } from '../report/report.js';
import { uncheckedInvariants } from '../safety/invariants.js';
import { maximalAmong } from '../search/partial/partial-order.js';
import type { Trace, TraceEvent } from '../trace.js';
import { type OrderedTrace, type TraceModel, type TraceModule, traceModule } from './generate-module.js';
import { invariantReports } from './invariants.js';
import { jvmOptions, toBatches, withTimeout } from './jvm.js';
import { readTlcModel, type TlcModel } from './model.js';
import { cutOf, parseReachedCut, type ReachedCut, type TlcOutcome, tlcOutcome } from './reached-cuts.js';

/**
 * Access to TLC. It is injected (see `tlcRunner` in the tlc package), so this package does not depend on Java tooling.
 */
export interface TlcRunner {
  /** Runs a task in a temporary directory. A termination signal aborts `signal`. */
  withScratch<T>(work: (dir: string, signal: AbortSignal) => Promise<T>): Promise<T>;
  /** Runs TLC to completion and returns its exit code. */
  run(request: {
    readonly java: readonly string[];
    readonly arguments: readonly string[];
    readonly cwd: string;
    readonly onLine: (line: string) => void;
    readonly signal: AbortSignal;
  }): Promise<number>;
  /** Describes an exit code of TLC. */
  exitMeaning(exitCode: number): string;
}

/** Traces that TLC validates against a model. */
export interface TlcRequest extends TlcModel {
  readonly traces: readonly Trace[];
  readonly tlc: TlcRunner;
  /** Whether to evaluate the invariants of the cfg file along the traces. */
  readonly invariants?: boolean | undefined;
  /** Aborts the validation. */
  readonly signal?: AbortSignal | undefined;
  /** Time limit for all traces together, in seconds. */
  readonly timeout?: number | undefined;
  /** Receives progress messages. */
  readonly onProgress?: ((text: string) => void) | undefined;
}

/**
 * Validates traces against a specification with TLC, batching many traces into one run.
 *
 * @returns one outcome per trace, in order
 * @throws InputError if the model or any trace is invalid; `limit` on timeout;
 *   `tlc-failed` if TLC cannot evaluate the specification
 * @throws SynodError `interrupted`
 */
export async function validateWithTlc(request: TlcRequest): Promise<readonly TlcTraceOutcome[]> {
  return (await validateEachWithTlc(request)).map((outcome) => {
    if (outcome instanceof InputError) throw outcome;
    return outcome;
  });
}

/**
 * Like {@link validateWithTlc}, but an invalid trace does not prevent the validation of the others.
 *
 * @returns one outcome or error per trace, in order
 * @throws InputError if the model is invalid; `limit` on timeout; `tlc-failed` if TLC fails and the failure cannot be
 *   attributed to a trace
 * @throws SynodError `interrupted`
 */
export async function validateEachWithTlc(
  request: TlcRequest,
): Promise<readonly (TlcTraceOutcome | InputError)[]> {
  const { model, files, code, hasRegisters } = await readTlcModel(request);
  const results = new Map<Trace, TlcTraceOutcome | InputError>();
  // Reject invalid traces before TLC starts, where possible.
  const ordered = request.traces.flatMap((trace) => {
    try {
      refuseCausal(trace.header, 'the tlc engine');
      const orderedTrace = { trace, order: orderEvents(trace) };
      traceModule(model, [orderedTrace]);
      return [orderedTrace];
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      results.set(trace, error);
      return [];
    }
  });
  // `{}` matches any function, possibly by accident. A trace that contains it is therefore also checked with `{}`
  // matching only empty values.
  const exact = new Map<Trace, OrderedTrace>();
  for (const { trace } of ordered) {
    const variant = exactTrace(trace);
    if (variant !== undefined) exact.set(trace, { trace: variant, order: orderEvents(variant) });
  }
  await request.tlc.withScratch(async (dir, interrupted) => {
    for (const [name, text] of files) await writeFile(join(dir, name), text);
    await withTimeout(request, interrupted, async (signal) => {
      const run: TlcRun = {
        tlc: request.tlc,
        dir,
        code,
        // Each worker has its own registers.
        workers: hasRegisters ? '1' : 'auto',
        signal,
        onProgress: request.onProgress ?? (() => {}),
        invariants: request.invariants === true ? model.config.invariants : [],
      };
      const traces = [...ordered, ...exact.values()];
      const batchesOf = (all: readonly OrderedTrace[]): readonly (readonly OrderedTrace[])[] =>
        hasRegisters ? all.map((trace) => [trace]) : toBatches(all, ({ trace }) => trace.events.length);
      for (const batch of batchesOf(traces)) await runBatchWithRetries(batch, model, run, results);
      const doubtful = ordered.filter(({ trace }) => diverges(results.get(trace)) && usesArrays(trace));
      for (const batch of batchesOf(doubtful)) await retryZeroBased(batch, model, run, results);
    });
  });
  return request.traces.map((trace) => {
    const outcome = results.get(trace) as TlcTraceOutcome | InputError;
    const variant = exact.get(trace)?.trace;
    if (variant === undefined || outcome instanceof InputError || !outcome.conforms) return outcome;
    const restricted = results.get(variant) as TlcTraceOutcome | InputError;
    if (restricted instanceof InputError) return restricted;
    if (restricted.conforms) return outcome;
    const hasInitialState = restricted.maximal.some(({ states }) => states.length > 0);
    const unmatched = hasInitialState
      ? trace.events[variant.events.indexOf(restricted.first as TraceEvent)]
      : undefined;
    return { ...outcome, warnings: [...outcome.warnings, wildcardWarning(trace, unmatched)] };
  });
}

function diverges(outcome: TlcTraceOutcome | InputError | undefined): boolean {
  return !(outcome instanceof InputError) && outcome?.conforms === false;
}

function usesArrays({ header, events }: Trace): boolean {
  const lists = events.flatMap(({ parameters, state, derived }) => [
    parameters?.values ?? [],
    state,
    derived,
  ]);
  return [header.init, ...lists].some((patterns) => [...patterns.values()].some(hasArrays));
}

/**
 * Validates diverging traces again, with arrays that may start at 0. A trace that then conforms is inconclusive, because
 * TLC cannot check that each array keeps its start.
 */
async function retryZeroBased(
  traces: readonly OrderedTrace[],
  model: TraceModel,
  run: TlcRun,
  results: Map<Trace, TlcTraceOutcome | InputError>,
): Promise<void> {
  await runBatchWithRetries(traces, { ...model, allowsZeroBased: true }, run, results);
  const message =
    'the trace matches only if an array is a function on 0..N-1, which --engine tlc does not support. Use the default engine, or log {"#map":[[0,value],…]}.';
  for (const { trace } of traces) {
    const outcome = results.get(trace);
    if (!(outcome instanceof InputError) && !diverges(outcome))
      results.set(trace, new InputError('trace-value', message, trace.header.place));
  }
}

/** Validates a batch. If TLC fails on a trace, records the error and reruns the batch without it. */
async function runBatchWithRetries(
  traces: readonly OrderedTrace[],
  model: TraceModel,
  run: TlcRun,
  results: Map<Trace, TlcTraceOutcome | InputError>,
): Promise<void> {
  let pending = traces;
  for (let failures = 0; pending.length > 0; failures++) {
    try {
      const outcomes = await runBatch(pending, model, run);
      pending.forEach(({ trace }, i) => results.set(trace, outcomes[i] as TlcTraceOutcome));
      return;
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      const failing = pending.find(({ trace }) => trace.header.place === error.place);
      if (error.code === 'tlc-failed' && run.invariants.length > 0) {
        // The error may come from an invariant, which must not affect the conformance verdict.
        const retried = failing === undefined || failures >= maxFailures ? pending : [failing];
        await runBatchWithRetries(retried, model, { ...run, invariants: [] }, results);
        for (const { trace } of retried) {
          const outcome = results.get(trace) as TlcTraceOutcome | InputError;
          const invariants = [
            uncheckedInvariants(run.invariants, error.message, { file: trace.events[0]?.place.file }),
          ];
          if (!(outcome instanceof InputError)) results.set(trace, { ...outcome, invariants });
        }
        pending = pending.filter((item) => !retried.includes(item));
        continue;
      }
      // Repeated failures indicate an error in the specification, which would recur for every trace.
      if (failing === undefined || failures >= maxFailures) throw error;
      results.set(failing.trace, error);
      pending = pending.filter((item) => item !== failing);
    }
  }
}

const maxFailures = 5;

/** Validates a batch in a single TLC run. @throws the errors of {@link runModule} */
async function runBatch(
  traces: readonly OrderedTrace[],
  model: TraceModel,
  run: TlcRun,
): Promise<readonly TlcTraceOutcome[]> {
  const module = traceModule(model, traces, run.invariants);
  const { variables } = model.formulas;
  const printed = await runModule(module, traces, run);
  // TLC prints each cut that it reaches. A cut is a prefix of the trace's partial order of events.
  const reached = traces.map(() => new Set<string>());
  for await (const { trace, cut } of printed()) reached[trace]?.add(cut);
  const outcomes = traces.map(({ order }, i) => {
    const cuts = maximalAmong(Array.from(reached[i] as ReadonlySet<string>, cutOf));
    const states = new Map(cuts.map((cut) => [cut.join(', '), [] as (readonly TlaValue[])[]]));
    const maximal = cuts.map((cut) => ({ cut, states: states.get(cut.join(', ')) ?? [] }));
    return { outcome: tlcOutcome(order, maximal), states };
  });
  // States are parsed in a second pass, because only those at the maximal cuts are needed.
  if (outcomes.some(({ outcome }) => !outcome.conforms)) {
    const read = tupleReader();
    for await (const { trace, cut, state } of printed()) {
      const { outcome, states } = outcomes[trace] as (typeof outcomes)[number];
      if (!outcome.conforms) states.get(cut)?.push(read(state).map(({ value }) => value));
    }
  }
  const violated = traces.map(() => new Map<string, ReachedCut>());
  if (run.invariants.length > 0) {
    for await (const line of printed(module.violatedTag))
      violated[line.trace]?.set(`${line.cut} ${line.state}`, line);
  }
  return outcomes.map(({ outcome }, i) => ({
    ...outcome,
    variables,
    warnings: module.warnings[i] ?? [],
    invariants: invariantReports(traces[i] as OrderedTrace, run.invariants, [
      ...(violated[i]?.values() ?? []),
    ]),
  }));
}

/** TLC's result for one trace. */
export interface TlcTraceOutcome extends TlcOutcome {
  /** The variable names, in the order of the values in each state. */
  readonly variables: readonly string[];
  /** Messages about the parts of the trace that could not be compared with the specification. */
  readonly warnings: readonly string[];
  readonly invariants: readonly InvariantReport[];
}

/** The settings of a TLC run. */
interface TlcRun {
  readonly tlc: TlcRunner;
  /** The working directory. It contains the model's modules, the generated module and TLC's output. */
  readonly dir: string;
  /** The lines of the model's modules, without comments. */
  readonly code: readonly string[];
  readonly workers: string;
  readonly signal: AbortSignal;
  readonly invariants: readonly string[];
  /** Receives each of TLC's `Progress` lines. */
  readonly onProgress: (text: string) => void;
}

const printedFile = 'printed.txt';

/**
 * Runs TLC on a generated module.
 *
 * @param traces the traces that the module encodes
 * @returns a function that iterates over the cuts that TLC printed; it remains valid until the next run
 * @throws InputError `tlc-failed` with TLC's error, located at the failing trace, if TLC did not complete
 * @throws SynodError `interrupted`
 */
async function runModule(
  generated: TraceModule,
  traces: readonly OrderedTrace[],
  { tlc, dir, code, workers, signal, onProgress }: TlcRun,
): Promise<(tag?: string) => AsyncIterable<ReachedCut>> {
  const { name, module, cfg } = generated;
  await writeFile(join(dir, `${name}.tla`), module);
  await writeFile(join(dir, `${name}.cfg`), cfg);
  const file = join(dir, printedFile);
  await writeFile(file, '');
  const reader = outcomeReader(onProgress);
  const { java, checkStateCount } = nonAsciiGuard([...code, module, cfg]);
  const exitCode = await tlc.run({
    java: [...jvmOptions, ...java],
    arguments: ['-tool', '-fp', '0', '-workers', workers, '-userFile', printedFile, name],
    cwd: dir,
    onLine: reader.line,
    signal,
  });
  if (signal.aborted) throw new SynodError('interrupted', 'TLC was interrupted');
  reader.end();
  const outcome = reader.outcome();
  checkStateCount(outcome.counts?.distinct ?? 0);
  if (!isComplete(outcome, exitCode)) throw failure(outcome, tlc.exitMeaning(exitCode), generated, traces);
  return async function* (tag = generated.tag) {
    const lines = createInterface({ input: createReadStream(file), crlfDelay: Number.POSITIVE_INFINITY });
    for await (const line of lines) {
      const reached = parseReachedCut(line, tag);
      if (reached !== undefined) yield reached;
    }
  };
}

function failure(
  { errors, trace: states }: ReturnType<ReturnType<typeof outcomeReader>['outcome']>,
  exitMeaning: string,
  { trace }: TraceModule,
  traces: readonly OrderedTrace[],
): InputError {
  const number = new RegExp(`^/\\\\ ${trace} = (\\d+)$`, 'm').exec(states.at(-1) ?? '')?.[1];
  const place: Place = traces[Number(number) - 1]?.trace.header.place ?? {};
  const details = errors.map((error) => error.replaceAll(/\s+/g, ' ')).join(' ');
  const summary = `TLC could not validate the trace${place.file === undefined ? 's' : ''} (${exitMeaning})`;
  return new InputError(
    'tlc-failed',
    details === '' ? summary : `${summary}: ${details.slice(0, 600)}`,
    place,
  );
}
