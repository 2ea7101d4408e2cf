// Compares PlusCal algorithms with their translations, using the translator in TLC's jar if it is installed.
import { InputError } from '@synod/tla';
import type { TranslatorOptions, TranslatorOutput } from '@synod/tlc/internal';
import { findAlgorithm, isBlank, statusWithoutTranslator } from '../parse/pluscal.js';
import { compareTranslations, statusOfRejected } from '../parse/pluscal-comparison.js';
import type { Module, TranslationStatus } from '../parse/syntax.js';
import type { Modules } from '../resolve/load-modules.js';

/** When to stop the translator. */
export interface TranslatorLimits {
  /** In milliseconds, on the clock of `performance.now()`. */
  readonly deadline?: number | undefined;
  readonly signal?: { readonly aborted: boolean } | undefined;
}

/** Bounds a translator that hangs if the caller has no deadline. */
const maxTranslatorMs = 60_000;

/** Adds `translation` to each module with an algorithm. It copies them, because the parse cache shares its modules. */
export async function withTranslationStatus(modules: Modules, limits: TranslatorLimits): Promise<Modules> {
  const result = new Map(modules);
  for (const [name, module] of modules) {
    const translation = module.translation ?? (await translationStatus(module, limits));
    if (translation !== undefined) result.set(name, { ...module, translation });
  }
  return result;
}

async function translationStatus(
  module: Module,
  { deadline, signal }: TranslatorLimits,
): Promise<TranslationStatus | undefined> {
  const algorithm = findAlgorithm(module);
  if (
    algorithm?.translation === undefined ||
    isBlank(algorithm.translation) ||
    algorithm.ambiguity !== undefined
  )
    return statusWithoutTranslator(module);
  let output: TranslatorOutput | undefined;
  try {
    output = await runTranslator(algorithm.translatorInput, { deadline, signal, addLabels: true });
  } catch (error) {
    if (!isUnavailable(error)) throw error;
    return statusWithoutTranslator(module, unavailableReason(error));
  }
  if (output === undefined) return { type: 'undecided', reason: 'the PlusCal translator did not finish' };
  return 'error' in output
    ? statusOfRejected(module, output.error)
    : compareTranslations(module, output.text);
}

/** Whether Java or TLC is missing, or the system refuses a temporary directory or a process. */
export function isUnavailable(error: unknown): error is Error {
  if (error instanceof InputError) return !/^(?:pluscal$|tla-)/.test(error.code);
  return error instanceof Error && 'syscall' in error;
}

export function unavailableReason(error: Error): string {
  const code = error instanceof InputError ? error.code : undefined;
  if (code === 'no-java') return 'the translator needs Java (install Java 11 or later, or set JAVA_HOME)';
  if (code === 'no-tlc') return 'TLC is not installed ("synod tlc" downloads it)';
  return `the translator cannot run (${error.message})`;
}

const maxCachedOutputs = 100;
const outputs = new Map<string, TranslatorOutput>();

export interface TranslateOptions extends TranslatorLimits {
  /** Allows downloading TLC if an algorithm must be translated, and receives the status messages. */
  readonly onDownload?: ((text: string) => void) | undefined;
}

/**
 * Runs the translator, cached by jar and text so that the models of one specification share a run.
 *
 * @returns undefined if it did not finish
 */
export async function runTranslator(
  text: string,
  options: TranslateOptions & TranslatorOptions,
): Promise<TranslatorOutput | undefined> {
  const { deadline = Number.POSITIVE_INFINITY, signal, onDownload, addLabels, withOrigins } = options;
  // Most specifications have no PlusCal, and should not pay for loading these.
  const [{ findTlc }, { translatePlusCal }] = await Promise.all([
    import('@synod/tlc'),
    import('@synod/tlc/internal'),
  ]);
  const tlc = await findTlc(onDownload === undefined ? { offline: true } : { log: onDownload });
  const key = `${tlc.sha256} ${addLabels} ${withOrigins}\n${text}`;
  const remainingMs = Math.min(maxTranslatorMs, Math.ceil(deadline - performance.now()));
  if (outputs.has(key) || remainingMs <= 0) return outputs.get(key);
  const signals = [AbortSignal.timeout(remainingMs), ...(signal instanceof AbortSignal ? [signal] : [])];
  const output = await translatePlusCal(tlc, text, AbortSignal.any(signals), options);
  if (output !== undefined) outputs.set(key, output);
  if (outputs.size > maxCachedOutputs) outputs.delete(outputs.keys().next().value as string);
  return output;
}
