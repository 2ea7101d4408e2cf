// Finds the cause of a divergence. These searches evaluate steps that the trace does not take, so they can fail or
// time out although the divergence is certain. That costs the explanation, never the verdict.

import type { Constants } from '@synod/spec';
import { type ExplainGuards, interruptible } from '@synod/state-space/internal';
import { EvaluationError, formatError, InputError, type TlaValue } from '@synod/tla';
import { gapReason, gapText } from '../events.js';
import { beyondConstraints } from '../explain/constraints.js';
import { explainTrace, graceMs, locateDivergence } from '../explain/explain.js';
import { divergenceHint } from '../explain/hint.js';
import {
  boundHint,
  corruptLineReason,
  outOfBoundsReason,
  stringKeysReason,
} from '../explain/inconclusive.js';
import { repeatedStepAdvice } from '../explain/repeated-step.js';
import { shrinkTrace } from '../explain/shrink.js';
import { suggestHidden } from '../explain/suggest.js';
import type { RunValidation, Validation } from '../run/validate.js';
import { searchOptionsOf } from '../search/options.js';
import type { SearchOptions } from '../search/search.js';
import type { DivergenceReport } from './report.js';

/** A validation, with the data needed to explain a divergence. */
export interface ExplainableValidation {
  readonly validation: Validation;
  /** Evaluates guards in the TLA+ module, if there is one. */
  readonly guards: ExplainGuards | undefined;
  /** The constants of the model, if known. */
  readonly constants?: Constants | undefined;
}

type Warn = (warning: string) => void;

/** Formats the advice for a logged value that is outside the bound set by a model constant. */
export type BoundAdvice = (constant: string, value: TlaValue) => string;

/**
 * Why a divergence is inconclusive: it is due to the model's bounds or to a defect of the trace, not to the program.
 * `code` is that of the error which `checkTrace` throws.
 */
export function inconclusiveCause(
  { validation, constants }: ExplainableValidation,
  search: SearchOptions,
  warn: Warn,
  advice?: BoundAdvice,
): { readonly reason: string; readonly code: string } | undefined {
  const { trace, outcome, archive }: RunValidation = validation;
  if (outcome.conforms) return undefined;
  const attempt = attempter(search, warn);
  const gap = archive ? trace.header.gap && gapText(trace.header.gap) : gapReason(trace);
  return (
    attempt(
      "comparing the trace with the model's bounds",
      () =>
        cause('beyond-model', outOfBoundsReason(validation, constants, advice)) ??
        cause('trace-value', stringKeysReason(validation)),
    ) ??
    cause('left-out', corruptLineReason(validation, trace) ?? gap) ??
    cause(
      'beyond-model',
      attempt('searching beyond the constraints', () => beyondConstraints(validation, search)),
    )
  );
}

function cause(code: string, reason: string | undefined): ReturnType<typeof inconclusiveCause> {
  return reason === undefined ? undefined : { reason, code };
}

/** Explains a divergence, with suggestions and a shrunk trace if requested. */
export function divergenceOf(
  { validation, guards, constants }: ExplainableValidation,
  options: SearchOptions & {
    readonly suggestHidden?: boolean | undefined;
    readonly shrink?: boolean | undefined;
  },
  warn: Warn,
): DivergenceReport {
  const search = searchOptionsOf(options);
  const attempt = attempter(search, warn);
  const explained =
    attempt('explaining the divergence', () => {
      const report = explainTrace(validation, guards, search);
      const repeated = repeatedStepAdvice(validation);
      return repeated === undefined ? report : { ...report, repeated };
    }) ?? locateDivergence(validation);
  const onGiveUp = (tried: string): void => warn(`--suggest-hidden gave up on ${tried}: too many states`);
  const suggestions =
    options.suggestHidden === true
      ? attempt('--suggest-hidden', () => suggestHidden(validation, search, onGiveUp))
      : undefined;
  const shrunk =
    options.shrink === true ? attempt('--shrink', () => shrinkTrace(validation, guards, search)) : undefined;
  const bound = boundHint(explained, constants);
  // Only a file can lose or reorder events.
  const triesOrder = explained.first.file !== undefined && (bound ?? suggestions) === undefined;
  // Nobody asked for a hint, so its failure is not worth a warning.
  const hint = attempter(search, () => {})('the hint', () => divergenceHint(validation, triesOrder));
  return {
    ...explained,
    ...(hint === undefined ? {} : { hint }),
    ...(bound === undefined ? {} : { bound }),
    ...(suggestions === undefined ? {} : { suggestions }),
    ...(shrunk === undefined ? {} : { shrunk }),
  };
}

/** Returns a function that runs a search, and warns instead of throwing if it fails. */
export function attempter(
  { expired }: SearchOptions,
  warn: Warn,
): <T>(task: string, search: () => T) => T | undefined {
  return (task, search) => {
    try {
      return interruptible(expired, search, graceMs);
    } catch (error) {
      // A RangeError is a stack overflow, or an allocation that is too large.
      const isLimit = error instanceof RangeError || (error instanceof InputError && error.code === 'limit');
      if (isLimit) warn(`${task} gave up: ${error.message}`);
      else if (error instanceof InputError || error instanceof EvaluationError)
        warn(`${task} gave up: ${formatError(error)}`);
      else throw error;
      return undefined;
    }
  };
}
