import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { outcomeReader } from '@synod/tla';
import type { Tlc } from '@synod/tlc';
import { exitMeaning } from '@synod/tlc/internal';
import { type Limits, type Run, run } from '../measure/process.js';
import { tlcArguments } from '../rows/variants.js';
import type { CorpusModel } from './models.js';

/** The result of one checker for one model. */
export interface CheckerResult {
  readonly seconds: number;
  /** Peak RSS. */
  readonly peakBytes?: number | undefined;
  /**
   * `holds`, the kind of violation, or `error` for rejected input and evaluation errors. It is undefined after a timeout,
   * a crash or an incomplete check.
   */
  readonly verdict?: string | undefined;
  /** The violated invariant or property, if the checker names it. */
  readonly violated?: string | undefined;
  /** The error message, or the reason why there is no verdict. */
  readonly reason?: string;
  /** Synod reported an unsupported construct before it started exploring. */
  readonly isUnsupported?: boolean;
  /** The time limit that the run exceeded, in seconds. */
  readonly timeout?: number | undefined;
  /** State counts and search depth, if the search completed. */
  readonly distinct?: number | undefined;
  readonly generated?: number | null | undefined;
  readonly depth?: number | undefined;
  /** Whether the search stopped at a limit on its time (TLC) or its states (Synod), with nothing violated. */
  readonly isPartial?: boolean;
  /** Whether TLC ran with one worker. With several workers, TLC may overestimate the depth. */
  readonly isDepthExact?: boolean;
}

/** The paths and limits used to run both model checkers. */
export interface CheckerContext extends Limits {
  readonly root: string;
  readonly scratch: string;
  readonly tlc: Pick<Tlc, 'jar' | 'java'>;
}

export async function runTlcOn(
  model: CorpusModel,
  context: CheckerContext,
  ...javaOptions: readonly string[]
): Promise<CheckerResult> {
  const compositionFlags = model.composesActions ? ['-Dtlc2.tool.impl.Tool.cdot=true'] : [];
  const options = tlcArguments(context, 'states', model.workers, model.cfg);
  const args = [...javaOptions, ...compositionFlags, ...options, '-tool', model.module];
  const finished = await run({ command: context.tlc.java, arguments: args, cwd: model.dir }, context);
  // TLC leaves its state files behind unless it succeeds.
  await rm(join(context.scratch, 'states'), { recursive: true, force: true });
  return {
    ...parseTlcResult(finished, context),
    peakBytes: finished.peakBytes,
    isDepthExact: model.workers === '1',
  };
}

const violations: { readonly [code: number]: string } = {
  10: 'assumption',
  11: 'deadlock',
  12: 'invariant',
  13: 'property',
  14: 'assertion',
};

/** TLC reports these evaluation errors with the exit code of a violation. */
const evaluationError = /^Evaluating (?:assumption|action property|postcondition)/i;
/** These errors come from TLC's own limitations. They are not a verdict on the model. */
const tlcLimit =
  /StackOverflowError|ran out of memory|OutOfMemoryError|is a tautology|maximum supported size/;

export function parseTlcResult({ code, seconds, stdout }: Run, { timeout }: Limits): CheckerResult {
  if (code === undefined) return { seconds, timeout, reason: `timed out after ${timeout} s` };
  const reader = outcomeReader();
  for (const line of stdout.split('\n')) reader.line(line);
  reader.end();
  const { counts, depth, errors } = reader.outcome();
  const message = errors.join(' ').replace(/\s+/g, ' ');
  if (code === 0 && errors.length === 0) {
    if (counts !== undefined && counts.left > 0)
      return {
        seconds,
        reason: 'stopped with states in its queue',
        isPartial: true,
        distinct: counts.distinct,
      };
    return { seconds, verdict: 'holds', distinct: counts?.distinct, generated: counts?.generated, depth };
  }
  // TLC exits with 12 if a finite prefix violates a temporal property.
  const verdict = code === 12 && message.startsWith('Temporal propert') ? 'property' : violations[code];
  if (verdict !== undefined && !evaluationError.test(message)) {
    return { seconds, verdict, violated: /^Invariant (\S+) is violated/.exec(message)?.[1] };
  }
  const reason = message.slice(0, 300) || exitMeaning(code);
  const isInconclusive = errors.length === 0 || tlcLimit.test(message);
  return isInconclusive ? { seconds, reason } : { seconds, verdict: 'error', reason };
}

export async function runSynodOn(
  model: CorpusModel,
  context: CheckerContext,
  ...options: readonly string[]
): Promise<CheckerResult> {
  const program = join(context.root, 'tools/trace/dist/bundle/main.js');
  const args = [program, 'explore', model.module, '--cfg', model.cfg, '--json', ...options];
  const finished = await run({ command: process.execPath, arguments: args, cwd: model.dir }, context);
  return { ...parseSynodResult(finished, context), peakBytes: finished.peakBytes };
}

/** The output of `synod explore --json`. It has only `error` if exploration did not start. */
interface ExploreJson extends Pick<CheckerResult, 'distinct' | 'generated' | 'depth'> {
  readonly outcome?: string;
  /** The human-readable summary. */
  readonly says?: string;
  readonly name?: string;
  readonly error?: string;
  readonly assertion?: string;
  readonly unchecked?: readonly { readonly name: string; readonly why: string }[];
}

export function parseSynodResult({ code, seconds, stdout, stderr }: Run, { timeout }: Limits): CheckerResult {
  if (code === undefined) return { seconds, timeout, reason: `timed out after ${timeout} s` };
  if (code > 2 || !stdout.startsWith('{') || stderr.includes('internal error: please report')) {
    const cause = /^\w*Error\b.*/m.exec(stderr)?.[0] ?? stderr.trim().split('\n').at(-1);
    return { seconds, reason: `crashed with exit code ${code}: ${cause}` };
  }
  const { outcome, says, name, error, assertion, unchecked, ...json } = JSON.parse(stdout) as ExploreJson;
  if (assertion !== undefined) return { seconds, verdict: 'assertion' };
  // TLC has one exit code for assumptions and postconditions.
  if (code === 1)
    return { seconds, verdict: outcome === 'postcondition' ? 'assumption' : outcome, violated: name };
  if (error !== undefined) {
    const isUnsupported = outcome === undefined && /\bnot supported\b/.test(error);
    return { seconds, verdict: 'error', reason: error, isUnsupported };
  }
  const { distinct, generated, depth } = json;
  if (outcome === 'limit') return { seconds, reason: `${says}`, isPartial: true };
  const counts = outcome === 'complete' ? { distinct, generated, depth } : {};
  if (code === 0) return { seconds, verdict: 'holds', ...counts };
  const [first] = outcome === 'complete' ? (unchecked ?? []) : [];
  return { seconds, reason: first ? `${first.name} was not checked: ${first.why}` : `${says}`, ...counts };
}
