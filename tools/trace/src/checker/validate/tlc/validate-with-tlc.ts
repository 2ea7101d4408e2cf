import { createReadStream } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import {
  cutOf,
  exactTrace,
  type InvariantReport,
  maximalAmong,
  type OrderedTrace,
  orderEvents,
  type Reached,
  readReached,
  type TlcOutcome,
  type Trace,
  type TraceEvent,
  type TraceModel,
  type TraceModule,
  tlcOutcome,
  traceModule,
  uncheckedInvariants,
  wildcardWarning,
} from '@synod/conformance/internal';
import {
  InputError,
  isComplete,
  outcomeReader,
  type Place,
  SynodError,
  type TlaValue,
  tupleReader,
} from '@synod/tla';
import { exitMeaning, runTlc, type Tlc } from '@synod/tlc';
import { withScratch } from '@synod/tlc/internal';
import { invariantsByTlc } from './tlc-invariants.js';
import { openModel, type TlcModel } from './tlc-model.js';

/** Traces to be held against a model by TLC. */
export interface TlcRequest extends TlcModel {
  readonly traces: readonly Trace[];
  readonly tlc: Pick<Tlc, 'jar' | 'java'>;
  /** Whether to evaluate the invariants of the cfg file along the traces. */
  readonly invariants?: boolean | undefined;
  /** Ends the work. */
  readonly signal?: AbortSignal | undefined;
  /** How long all of it may take, in seconds. */
  readonly timeout?: number | undefined;
  /** Hears what is being done. */
  readonly onProgress?: ((text: string) => void) | undefined;
}

/**
 * Has TLC hold traces against a specification, many of them in a run.
 *
 * @returns an outcome for each trace, in their order
 * @throws InputError for what is wrong with the model or with any of the traces; `limit` when the time is over;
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
 * The same where a trace that cannot be judged does not keep the others from being judged.
 *
 * @returns for each trace, in their order, an outcome or what is wrong with it
 * @throws InputError for what is wrong with the model; `limit` when the time is over; `tlc-failed` if TLC fails, and it is
 *   not known at which trace
 * @throws SynodError `interrupted`
 */
export async function validateEachWithTlc(
  request: TlcRequest,
): Promise<readonly (TlcTraceOutcome | InputError)[]> {
  const { model, files } = await openModel(request);
  const found = new Map<Trace, TlcTraceOutcome | InputError>();
  // Whatever can be known to be wrong with a trace is, before TLC is started.
  const ordered = request.traces.flatMap((trace) => {
    try {
      const one = { trace, order: orderEvents(trace) };
      traceModule(model, [one]);
      return [one];
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      found.set(trace, error);
      return [];
    }
  });
  // A trace that contains `{}` is also checked with `{}` restricted to empty values.
  const exact = new Map<Trace, OrderedTrace>();
  for (const { trace } of ordered) {
    const variant = exactTrace(trace);
    if (variant !== undefined) exact.set(trace, { trace: variant, order: orderEvents(variant) });
  }
  await withScratch(async (folder, interrupted) => {
    for (const [name, text] of files) await writeFile(join(folder, name), text);
    await withTime(request, interrupted, async (signal) => {
      const run: TlcRun = {
        tlc: request.tlc,
        folder,
        signal,
        onProgress: request.onProgress ?? (() => {}),
        invariants: request.invariants === true ? model.config.invariants : [],
      };
      for (const chunk of chunksOf([...ordered, ...exact.values()]))
        await followAll(chunk, model, run, found);
    });
  });
  return request.traces.map((trace) => {
    const outcome = found.get(trace) as TlcTraceOutcome | InputError;
    const variant = exact.get(trace)?.trace;
    if (variant === undefined || outcome instanceof InputError || !outcome.conforms) return outcome;
    const restricted = found.get(variant) as TlcTraceOutcome | InputError;
    if (restricted instanceof InputError) return restricted;
    if (restricted.conforms) return outcome;
    const hasStart = restricted.maximal.some(({ states }) => states.length > 0);
    const unmatched = hasStart
      ? trace.events[variant.events.indexOf(restricted.first as TraceEvent)]
      : undefined;
    return { ...outcome, warnings: [...outcome.warnings, wildcardWarning(trace, unmatched)] };
  });
}

/** Has TLC follow some traces; those that it fails at are left out, and it is run again. */
async function followAll(
  traces: readonly OrderedTrace[],
  model: TraceModel,
  run: TlcRun,
  found: Map<Trace, TlcTraceOutcome | InputError>,
): Promise<void> {
  let left = traces;
  for (let failures = 0; left.length > 0; failures++) {
    try {
      const outcomes = await follow(left, model, run);
      left.forEach(({ trace }, i) => found.set(trace, outcomes[i] as TlcTraceOutcome));
      return;
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      const failing = left.find(({ trace }) => trace.header.place === error.place);
      if (error.code === 'tlc-failed' && run.invariants.length > 0) {
        // The error may come from an invariant, which must not affect the verdict on the steps.
        const retried = failing === undefined || failures >= mostFailures ? left : [failing];
        await followAll(retried, model, { ...run, invariants: [] }, found);
        for (const { trace } of retried) {
          const outcome = found.get(trace) as TlcTraceOutcome | InputError;
          const invariants = [
            uncheckedInvariants(run.invariants, error.message, { file: trace.events[0]?.place.file }),
          ];
          if (!(outcome instanceof InputError)) found.set(trace, { ...outcome, invariants });
        }
        left = left.filter((one) => !retried.includes(one));
        continue;
      }
      // A specification that fails again and again does so at every trace.
      if (failing === undefined || failures >= mostFailures) throw error;
      found.set(failing.trace, error);
      left = left.filter((one) => one !== failing);
    }
  }
}

const mostFailures = 5;

/** How many events a run is given: TLC takes a second to start, and SANY longer than that for a module twice as large. */
const eventsOfRun = 8000;

function chunksOf(traces: readonly OrderedTrace[]): readonly (readonly OrderedTrace[])[] {
  const chunks: OrderedTrace[][] = [];
  let events = Number.POSITIVE_INFINITY;
  for (const trace of traces) {
    const size = trace.trace.events.length;
    if (events + size > eventsOfRun) {
      chunks.push([]);
      events = 0;
    }
    chunks.at(-1)?.push(trace);
    events += size;
  }
  return chunks;
}

/** Does work that ends when the time is over, or when it is told to. */
async function withTime(
  { signal, timeout }: TlcRequest,
  interrupted: AbortSignal,
  work: (signal: AbortSignal) => Promise<void>,
): Promise<void> {
  const late = timeout === undefined ? undefined : AbortSignal.timeout(timeout * 1000);
  const signals = [interrupted, signal, late].filter((one) => one !== undefined);
  try {
    await work(AbortSignal.any(signals));
  } catch (error) {
    if (late?.aborted !== true || interrupted.aborted || signal?.aborted === true) throw error;
    const message = 'time ran out before TLC had followed all traces: give a longer --timeout.';
    throw new InputError('limit', message);
  }
}

/** Has TLC follow some traces, in one run. @throws what {@link runModule} throws */
async function follow(
  traces: readonly OrderedTrace[],
  model: TraceModel,
  run: TlcRun,
): Promise<readonly TlcTraceOutcome[]> {
  const module = traceModule(model, traces, run.invariants);
  const { variables } = model.formulas;
  const printed = await runModule(module, traces, run);
  const reached = traces.map(() => new Set<string>());
  for await (const { trace, cut } of printed()) reached[trace]?.add(cut);
  const outcomes = traces.map(({ order }, i) => {
    const cuts = maximalAmong(Array.from(reached[i] as ReadonlySet<string>, cutOf));
    const states = new Map(cuts.map((cut) => [cut.join(', '), [] as (readonly TlaValue[])[]]));
    const maximal = cuts.map((cut) => ({ cut, states: states.get(cut.join(', ')) ?? [] }));
    return { outcome: tlcOutcome(order, maximal), states };
  });
  // Which states are wanted is known only now.
  if (outcomes.some(({ outcome }) => !outcome.conforms)) {
    const read = tupleReader();
    for await (const { trace, cut, state } of printed()) {
      const { outcome, states } = outcomes[trace] as (typeof outcomes)[number];
      if (!outcome.conforms) states.get(cut)?.push(read(state).map(({ value }) => value));
    }
  }
  const violated = traces.map(() => new Map<string, Reached>());
  if (run.invariants.length > 0) {
    for await (const one of printed(module.violatedTag))
      violated[one.trace]?.set(`${one.cut} ${one.state}`, one);
  }
  return outcomes.map(({ outcome }, i) => ({
    ...outcome,
    variables,
    warnings: module.warnings[i] ?? [],
    invariants: invariantsByTlc(traces[i] as OrderedTrace, run.invariants, [
      ...(violated[i]?.values() ?? []),
    ]),
  }));
}

/** TLC's result for one trace. */
export interface TlcTraceOutcome extends TlcOutcome {
  /** The variables whose values the states are. */
  readonly variables: readonly string[];
  /** The parts that could not be compared, as sentences for a person. */
  readonly warnings: readonly string[];
  readonly invariants: readonly InvariantReport[];
}

/** How TLC is run. */
interface TlcRun {
  readonly tlc: Pick<Tlc, 'jar' | 'java'>;
  /** A folder that the modules of the model lie in; what TLC needs and writes is put there, too. */
  readonly folder: string;
  readonly signal: AbortSignal;
  readonly invariants: readonly string[];
  /** Hears each of TLC's `Progress` lines. */
  readonly onProgress: (text: string) => void;
}

/**
 * Most runs are short: Java's thorough compiler would take longer than it saves. And by itself Java compiles no method as
 * long as the one that evaluates expressions.
 */
const java = ['-XX:TieredStopAtLevel=1', '-XX:-DontCompileHugeMethods'];

const printedFile = 'printed.txt';

/**
 * Runs TLC on a generated module.
 *
 * @param traces those that it follows
 * @returns what it has printed; it can be gone through more than once, until TLC is run again
 * @throws InputError `tlc-failed` with what TLC says if it came to no end, at the trace where it did not
 * @throws SynodError `interrupted`
 */
async function runModule(
  generated: TraceModule,
  traces: readonly OrderedTrace[],
  { tlc, folder, signal, onProgress }: TlcRun,
): Promise<(tag?: string) => AsyncIterable<Reached>> {
  const { name, module, cfg } = generated;
  await writeFile(join(folder, `${name}.tla`), module);
  await writeFile(join(folder, `${name}.cfg`), cfg);
  const file = join(folder, printedFile);
  await writeFile(file, '');
  const reader = outcomeReader(onProgress);
  const exitCode = await runTlc({
    tlc,
    java,
    arguments: ['-tool', '-fp', '0', '-workers', 'auto', '-userFile', printedFile, name],
    cwd: folder,
    stdio: 'pipe',
    onLine: reader.line,
    signal,
  });
  if (signal.aborted) throw new SynodError('interrupted', 'TLC was interrupted');
  reader.end();
  const outcome = reader.outcome();
  if (!isComplete(outcome, exitCode)) throw failure(outcome, exitCode, generated, traces);
  return async function* (tag = generated.tag) {
    const lines = createInterface({ input: createReadStream(file), crlfDelay: Number.POSITIVE_INFINITY });
    for await (const line of lines) {
      const reached = readReached(line, tag);
      if (reached !== undefined) yield reached;
    }
  };
}

function failure(
  { errors, trace: states }: ReturnType<ReturnType<typeof outcomeReader>['outcome']>,
  exitCode: number,
  { trace }: TraceModule,
  traces: readonly OrderedTrace[],
): InputError {
  const number = new RegExp(`^/\\\\ ${trace} = (\\d+)$`, 'm').exec(states.at(-1) ?? '')?.[1];
  const place: Place = traces[Number(number) - 1]?.trace.header.place ?? {};
  const said = errors.map((error) => error.replaceAll(/\s+/g, ' ')).join(' ');
  const what = `TLC could not follow the trace${place.file === undefined ? 's' : ''} (${exitMeaning(exitCode)})`;
  return new InputError('tlc-failed', said === '' ? what : `${what}: ${said.slice(0, 600)}`, place);
}
